# Plain English words of danger. No model reads English, so these alone raise its alarms.
# Each entry is a regular expression for whole words in lower case, without apostrophes. " ~ " skips up to six words.

# PERSON stands for any of these.
people: [i, im, we, he, hes, she, shes, someone, somebody, people, person, man, men, woman, 'guys?', lady, boy, girl, 'child(ren)?', 'kids?', baby, toddler, son, daughter, '(\w+ )?years? old',
  wife, husband, partner, father, dad, mother, 'm[ou]m', 'gran(d\w+|ny)', brother, sister, '\w*friend', 'neighbou?r', '(room|flat|house)mate', worker, guard, driver]

# The first hazard that fits gives the advice. Dangers at the scene come first, because first aid there would make a second casualty.
signs:
  GAS: ['gas ((pipe|stove|hose|line|meter|cooker|tank|bottle|is|has|been|was|seems|to|be|a) ){0,4}(le[ae]k|hiss|smell|odou?r|escap)\w*',
    '(smell|stink|reek|odou?r|leak)\w* ((of|like|strong\w*|very|natural|some|a|lot|the) ){0,4}gas', '(stove|cooker|hob|gas)\b.{0,100}(hissing|rotten eggs?)', '(cut|broke\w*|burst) ~ gas (main|pipe|line|hose)', 'rotten eggs? ~ (stove|cooker|hob|kitchen|boiler|gas)', 'gas (alarm|detector) ~ (going off|went off|ringing)']
  CARBON_MONOXIDE: [carbon monoxide, 'co (alarm|detector|poisoning)']
  FIRE: [fire, 'flames?', ablaze, 'choking (on|from) (the )?smoke', alight, '(is|are|its|somethings?|started|smells?|smell of|smells like) burning', burning smell, 'explo(sion|ded|ding)',
    '(there is|theres|smell|see|full of|filled with|filling with|thick|black|heavy|lots? of|much) smoke', 'smoke (is )?(everywhere|coming|comes?|pouring|filling|rising)', '^smoke(?! (detector|alarm))',
    '(battery|charger|socket|outlet|plug|box|bike|scooter|heater|cable|wires?|panel) ((is|are|has|started|keeps) )*smoking']
  LIVE_WIRE: ['electrocut\w+', 'electric(al)? shock', 'got (a shock|shocked)', 'spark(s|ing)', 'live (wire|cable)s?', '(power|electric\w*) (line|cable|wire)s? ~ (down|fell|fallen|snapped|puddle|water)',
    '(water|flood\w*) ~ up to the sockets', '(water|leak\w*|drip\w*) ~ (in|on|into|onto|over|through|reach\w*) (the |my |our |an? )?(sockets?|fuse box|electric\w* (box|panel|cabinet|outlets?))']
  VIOLENCE: ['(with|has|holding|waving|pulled|got) an? (\w+ )?(knife|gun|weapon|cleaver|axe)', 'stabb(ed|ing)', '(being|been|was|got) (attacked|beaten|robbed|assaulted|raped|mugged)',
    'PERSON ~ (attack\w*|beat(s|ing)?|hit(s|ting)?|punching|kicking|strangling|kill|threatening) (up )?(me|us|her|him|((his|an?|the|my) )?PERSON)',
    '(breaking|trying to break) (in|into|down (my|our))', intruder, '(hell|shell|theyll) kill', 'burglar(?! alarm)', '(men|people|guys|neighbou?rs) (are )?fighting', 'scream\w* for help']
  COLLAPSE: ['(wall|roof|ceiling|balcony|building|scaffold\w*|ground|road|stairs) ~ (collaps\w+|caved in|caving in|(has |just )+c[ao]me down)', '(trapped|buried|pinned) under\w*', sinkhole, '(fell|fallen)\b.{0,100}\bPERSON (is |are )?under\w*', '(concrete|bricks|facade) ~ falling']
  WELL: ['(fell|fallen) (in|into|down) ~ (manhole|well|shaft|sewer)']
  CARDIAC_ARREST: ['(not|isnt|stop(ped|s)?|no longer|no|doesnt|dont think \w+( is)?) breath(e|ing)?', 'no (pulse|heartbeat)', cardiac arrest, '(doing|giving|needs?) cpr', 'heart (has )?stopped']
  DROWNING: ['(river|pond|lake)\b.{0,100}(cant|cannot) swim', 'drown(ing|ed)(?! out| in (?!the|a|our))', 'PERSON ~ (fell|fallen|face down) (in|into|through) the (\w+ )?(water|pond|pool|river|lake|canal|fountain|ice)']
  LIFT: ['(trapped|(^|(PERSON|help|were|us),? ((is|are|am|got|been|ha(s|ve)|still|all|now) )*)(stuck|locked)(?= (in|inside|between))) ~ (lift|elevator)', 'been (in|inside) (the|this) (lift|elevator) for', '(cant|cannot) get out\b.{0,100}(lift|elevator)', 'PERSON (is |am |are )?(in|inside) the (lift|elevator) ~ (stopped|stuck|not moving|(wont|not|dont) open)', '(lift|elevator)\b.{0,100}\b((PERSON|me|us) ((is|are|am|still|stuck) )*inside|(im|we are|were) (still )?in it|trapped|(cant|cannot) get out)']
  FLOOD: ['(rain)?water(?! (bill|price|fee|meter)) ~ rising', '(water|flood\w*)\b.{0,100}((to|at|above) (my |our |the )?(knees?|waist|chest)|(knee|waist) (deep|high))', 'flooding (fast|quickly)']
  HEIGHT: ['(?<!\b(i|im|i am) )(going|about|threatening|wants?|trying) to jump(?! start)', 'PERSON ~ (hanging|climbing|dangling) ~ (window|balcony|roof)', '(PERSON|sitting|standing) ~ (ledge|edge of the roof|roof edge)', '(shell|hell|will) jump']
  POISONING: ['overdos\w+', '(swallowed|drank|drunk|ate|took|taken) ~ (pills|tablets|bleach|poison|detergent|pesticide|battery)']
  SELF_HARM: ['(kill|killing|hang|harm) (my|him|her)self', '(want|going) to hurt myself', 'suicid\w+', '(end|take) (my|his|her) (own )?life', end it all, '(wants? to|wanna) die',
    'dont want to (be alive|live(?! (here|in|with|next|like|near)))', '(going|about|want) to jump(?! start)']
  CHOKING: ['PERSON (is |am )?chok(ing|ed)']
  BURN: ['badly (burn(ed|t)|scalded)', 'PERSON (is |got |was )?scalded']
  WOUND: ['(?<!needs? )bleeding(?! (the )?radiator)', '(lots? of|much|pool of) blood', 'blood (everywhere|(wont|not|doesnt) stop)', '(cut|slit) (my|his|her) wrists?', '(car|van|truck) (just )?(hit|ran over) ~ (PERSON|rider|cyclist)', '(badly|seriously) (hurt|injured)', 'PERSON (is |am |are )(hurt|injured)', '(PERSON|courier|rider|cyclist) ~ hit by a (car|van|truck)',
    '(fell|fallen|slipped|floor|ground)\b.{0,100}(cant|cannot) (get up|stand up|move(?! (my car|it|the)))', '(broke|broken|hit) (his|her|my) (leg|arm|hip|head)', 'PERSON (has |just )?(fell|fallen) (down the stairs|from|off)']
  ILLNESS: [unconscious, 'PERSON ((is|seems|lying) )*(unresponsive|not (moving|responding)(?! (his|her|the|my|to)))', 'PERSON ((has|just|suddenly) )*collapsed', fainted, passed out, heart attack, '(a|having) stroke',
    'seizures?', 'convuls\w+', 'chest (pains?|hurts)', 'pain in ~ chest', '(cant|cannot|hardly|barely|struggling to|hard to) breathe?', '(trouble|difficulty) breathing', '(wont|not|cant|cannot|doesnt) wak(e|ing)',
    'anaphyla\w+', allergic reaction, 'throat ~ (swelling|closing)', '(face|mouth) ~ droop\w*', 'slurr\w+', '(turning|turned|going|lips are) blue', 'in labou?r', 'PERSON (is|am) dying(?! (of|for|to))', '(need|call|send|get) (an )?ambulance', '^ambulance']
  MISSING: ['PERSON ((is|has|been|gone|went|are) )*(missing(?! (an?|the|my)\b)|disappeared|wandered off)', '(cant find|cannot find|lost) (my|our) (little )?PERSON', 'missing PERSON', '(never|hasnt|didnt|not) (got|get|come|came) home', '(dementia|alzheimers?)\b.{0,100}(hasnt|not|didnt|never) (come|came|back|home|return\w*)']
  GENERAL: ['(is an|its an|have an|medical) emergency', '^(emergency|sos)(?= *([,.]|$| please| help))', 'help[,. ]+help', '^(somebody|someone) help( me| us)?(?=[,. ]*$)', 'PERSON (is |am |are )?(trapped|in danger)', '^(please )?call (the )?police']

# These only look like a sign.
everyday: ['gas leak (inspection|check|test|detector)\w*', '(nobody|no one|no people|not) ((is|are|was|got) )?(trapped|inside)', 'fire (extinguisher|door|drill|lane|exit|escape|hydrant|hose|safety|hazard|risk|access|route|stair|inspection|code|regulation|truck|engine|cracker|work|ant|equipment|sprinkler)\w*',
  'fire alarms?(?! (is |are )?(going off|ringing|sounding))', '(should|must|to|please) fire', '(cigarette|barbecue|bbq|cooking) smoke', 'emergency (light|exit|button|phone|number|contact|door|call)\w*',
  '(chest|throat|eyes|skin|stomach) (is|are) burning', '(stove|hob|cooker|heater|pilot) flames?', 'fire ~ (wont|doesnt|not) light', 'water pipe exploded', 'burning (up|out|incense|paper|hot)', 'flames? ~ (low|weak|yellow|small)', '(gave|give|gives|giving) \w+ a heart attack']

# In the same clause, these say that the sign after them is absent or only feared.
absent: ['((?<!oh )no|not|isnt|dont|didnt|never|without)( (a|an|on|any|see|smell|really|\w+ or))*', '(nobody|no one|nothing)( \w+){0,2}',
  '((?<!sure |know )if(?! you)|in case|before|could (easily|catch|cause|start|lead|get)|might (catch|cause|start|get)|would (be|catch|cause|start)|will (catch|cause|start)|risk of|prevent|avoid|(almost|nearly) (caught|caused|had|got))( \w+){0,5}']

# These put the sign in their clause into the past, unless it has one of the words that follow.
past: [yesterday, 'last (week|month|year|time)', '(days|weeks|months|years) ago']
present: [now, still, since, again, today]
