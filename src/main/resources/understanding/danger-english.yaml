# Plain English words of danger. No model reads English, so these alone raise its alarms.
# Each entry is a regular expression for whole words in lower case, without apostrophes. " ~ " skips up to six words.

# PERSON stands for any of these.
people: [i, im, we, he, hes, she, shes, someone, somebody, people, person, man, men, woman, 'guys?', lady, boy, girl, 'child(ren)?', 'kids?', baby, toddler, son, daughter, '(\w+ )?years? old',
  wife, husband, partner, father, dad, mother, 'm[ou]m', 'gran(d\w+|ny)', brother, sister, '\w*friend', 'neighbou?r', '(room|flat|house)mate', worker, guard, driver, newborn, infant, 'teen(ager)?', aunt, uncle, stranger, roomate]
# BODY stands for any of these.
body: [head, face, neck, chest, 'arms?', 'hands?', 'fingers?', 'legs?', thigh, foot, feet, 'eyes?', 'wrists?', body]

# The word at the left replaces these spellings and synonyms before the signs are looked for.
spellings:
  gas: [gaz, gass, lpg, propane, butane]
  fire: [fier, firee, fiire]
  lift: ['el[ei]vat[eo]r', 'ascens(o|eu)r']
  monoxide: ['mono?x[iy]de?']
  unconscious: ['un?con[sc]+i?o?u?se?']
  collapsed: ['col+aps+ed?(?<!collapse)']
  breathing: [breating, brething, breathin, breatheing]
  bleeding: [bleding, bleading, bleedin]
  choking: [chocking, chokeing, chokin]
  drowning: [drownding, drownin]
  seizure: [siezure, seisure]
  heart: [hart]
  vomiting: ['vomit\w*', throwing up, threw up, puking]

# The first hazard that fits gives the advice. Dangers at the scene come first, because first aid there would make a second casualty.
signs:
  GAS: ['gas ((pipe|stove|hose|line|meter|cooker|tank|bottle|cylinder|next door|is|has|been|was|seems|to|be|a) ){0,4}(le[ae]k|hiss|smell|odou?r|escap)\w*',
    '(smell|stink|reek|odou?r|leak)\w* ((of|like|strong\w*|very|natural|some|a|lot|the) ){0,4}gas', '(stove|cooker|hob|gas)\b.{0,100}(hissing|rotten eggs?)', '(cut|broke\w*|burst|hit|drilled|ruptured) ~ gas (main|pipe|line|hose)', 'rotten eggs? ~ (stove|cooker|hob|kitchen|boiler|gas)', 'gas (alarm|detector) ~ (going off|went off|ringing|sounding)',
    '(full of|(?<!cylinder |bottle )filled with|filling with) gas', 'gas (hose|pipe) ~ (came off|fell off|split|cut|burst)', 'gas (is |keeps )?(pouring|coming|rushing) out']
  CARBON_MONOXIDE: ['(carbon )?monoxide', 'co (alarm|detector|poisoning)',
    '^(?!.*\b(fire|flames?|shock\w*|electrocut\w+|not breathing|pulse|drank|paint)\b).*?\b(charcoal|coal|(gas|water) heater|boiler|generator|engine (is )?(running|on)|fumes)\b.{0,140}\b(?<!not |no )(dizzy|drowsy|very sleepy|have (\w+ )?headaches|vomiting|nause\w+|unconscious|fainted|passed out|slumped|(wont|not|cant|cannot|doesnt) wake)']
  FIRE: [fire, 'flames?', ablaze, 'choking (on|from) (the )?smoke', alight, '(is|are|its|somethings?|started|smells?|smell of|smells like) burning', burning smell, 'explo(sion|ded|ding)',
    '(there is|theres|smell|see|full of|filled with|filling with|thick|black|heavy|lots? of|much) smoke', 'smoke (is )?(everywhere|coming|comes?|pouring|filling|rising)', '^smoke(?! (detector|alarm))',
    '(battery|charger|socket|outlet|plug|box|bike|scooter|heater|cable|wires?|panel) ((is|are|has|started|keeps) )*smoking', '(curtains?|sofa|mattress|oil|pan|wok) (has |have |just )?(caught ~ put (it|them) out|burning)']
  LIVE_WIRE: ['electrocut\w+', 'electric(al)? shock', 'got (a shock|shocked|zapped)', '(current|wires?|socket|switch|heater|shower|tap)\b.{0,60}(got|get|getting) (an? )?(\w+ )?shocks?', is electrified, arcing, '(wire|cable|socket|current)s?\b.{0,100}((cant|cannot) let go|thrown back)', '(wire|cable)s? ~ (crackling|(lying|hanging) in (a |the )?(puddle|water))', 'spark(s|ing)', 'live (wire|cable)s?', '(power|electric\w*) (line|cable|wire)s? ~ (down|fell|fallen|snapped|puddle|water)',
    '(water|flood\w*) ~ up to the sockets', '(water|leak\w*|drip\w*) ~ (in|on|into|onto|over|through|reach\w*) (the |my |our |an? )?(sockets?|fuse box|electric\w* (box|panel|cabinet|outlets?))',
    '(fuse ?box|breaker( box| panel)?s?|electric\w* (box|panel|cabinet)) ((is|are|got|all|now|getting|completely) )*(wet|soaked|dripping|flooded|full of water)']
  VIOLENCE: ['(with|has|holding|waving|pulled|got) an? (\w+ )?(knife|gun|weapon|cleaver|axe|machete)', 'PERSON (is )?hurting (me|my PERSON)', 'stabb(ed|ing)', '(being|been|was|got) (attacked|beaten|robbed|assaulted|raped|mugged)',
    'PERSON ~ (attack\w*|beat(s|ing)?|hit(s|ting)?|punching|kicking|strangling|kill|threatening) (up )?(me|us|him|her(?! BODY)|((his|an?|the|my) (\w+ )?)?PERSON)',
    '(breaking|trying to break) (in|into|down (my|our))', intruder, '(hell|shell|theyll) kill', 'burglar(?! alarm)', '(men|people|guys|neighbou?rs) (are )?fighting', 'scream\w* for help',
    'PERSON ~ (forcing|kicking in|smashing|prying) (open )?(my|our) (front )?door', 'dragging (an? |the )PERSON (into|away|off|by)', 'kidnap\w*', 'being strangled', 'PERSON (is )?choking (me|him|her(?= *([,.]|$)))']
  COLLAPSE: ['(wall|roof|ceiling|balcony|building|scaffold\w*|ground|road|stairs) ~ (collaps\w+|caved in|caving in|(has |just )+c[ao]me down)', '(trapped|buried|pinned) under\w*', sinkhole, 'ground (has |just )*opened up', '(balcony|wall|ceiling|scaffold\w*|roof|floor|trench) ~ (gave way|giving way|about to (collapse|come down))', '(wall|ceiling|scaffold\w*|roof|tree|slab) ~ (fell|fall|fallen|came down) on(to)? (an? |my |the |top of )*PERSON',
    '(fell|fallen)\b.{0,100}\bPERSON (is |are )?under\w*', '(concrete|bricks|facade) ~ falling']
  WELL: ['(fell|fallen) (in|into|down) ~ (manhole|well|shaft|sewer)']
  CARDIAC_ARREST: ['(not|isnt|stop(ped|s)?|no longer|no|doesnt|dont think \w+( is)?) breath(e|ing)?', '(no|(cant|cannot|dont|not) (find|feel|have)( (a|any|his|her|the))?) (pulse|heart ?beat)', cardiac arrest, '(doing|giving|needs?) cpr', 'heart (has |is )?(stop(ped)?|not beating)', '(need|bring|get) (an |the )?(aed|defib\w*)(?! (for the|installed))', chest compressions]
  DROWNING: ['(river|pond|lake|canal|deep water)\b.{0,100}(cant|cannot) swim', 'drown(ing|ed)(?! out| in (?!the|a|our|pool|pond|lake|river|canal|bath|water))',
    'PERSON ~ (fell|fall|fallen|face down) (in|into|through) (the )?(\w+ )?(water|pond|pool|river|lake|canal|fountain|ice)', 'went through the ice', 'face down in the (bath(tub)?|tub)', 'PERSON (is |keeps |went )*(going under|under (the )?water|underwater)',
    'PERSON (is |lying )*(at|on) the bottom of the (swimming )?(pool|deep end|pond)']
  LIFT: ['(trapped|(^|(PERSON|help|were|us),? ((is|are|am|got|been|ha(s|ve)|still|all|now) )*)(stuck|locked|blocked)(?= (in|inside|between))) ~ lift', 'been (in|inside) (the|this) lift for', '(cant|cannot) get out\b.{0,100}lift', 'PERSON (is |am |are )?(in|inside) the lift ~ (stopped|stuck|not moving|(wont|not|dont) open)', 'lift\b.{0,100}\b((PERSON|me|us) ((is|are|am|still|stuck) )*inside|(im|were|PERSON (is|am|are)) (still )?in it|trapped|(cant|cannot) get out|of us in here|wont let (us|me) out)',
    '(banging|shouting|yelling|screaming) ~ inside ~ lift', 'PERSON (is |am |are )?(in|inside) (the )?lift\b.{0,100}(cant|cannot) (go|come) out', 'BODY (is |got )?(caught|stuck|crushed) ~ lift', 'lift\b.{0,100}PERSON (is )?(pinned|crushed)']
  FLOOD: ['(rain)?water(?! (bill|price|fee|meter)) ~ rising', '(\w*water(?! (bill|price|fee|meter))|rain|flood\w*)\b.{0,100}(rising fast|PERSON (is |are )?still down there|(to|at|above) (my |our |the )?(knees?|waist|chest|neck)|(knee|waist) (deep|high))', 'flooding (fast|quickly)']
  HEIGHT: ['(?<!\b(i|im|i am) )(going|about|threatening|wants?|trying) to jump(?! start)', 'PERSON ~ (hanging|climbing|dangling) ~ (window|balcony|roof)', '(PERSON|sitting|standing) ~ (ledge|edge of the roof|roof edge)', '(shell|hell|will) jump',
    'PERSON (is )?(dangling|hanging (by|off)|holding on ?to the edge)', 'PERSON ((is|has|standing|sitting|on|the) )*(outside|wrong side of|climbed over) (of )?the (balcony |window |roof )?(railing|rail|parapet)', 'PERSON (has )?climbed (out|onto) ~ (window|sill|balcony|roof)']
  POISONING: ['overdos\w+', '(swallowed|drank|drunk|ate|took|taken) ~ (pills|tablets|bleach|poison|detergent|pesticide|battery)', 'PERSON (is |was |got |been )*poisoned',
    'PERSON got into ~ (pills|tablets|poison)', '(swallow(ed)?|drank|PERSON ((has|have|just|may|might) )*(drink|drunk|eat|ate|eaten))(?!.*(choking|stuck in|tap water)) ~ (pills|tablets|bleach|poison|pesticide|cleaner|cleaning (fluid|liquid)|disinfectant|antifreeze|weed ?killer|chemicals?|pellets|bait|magnets?|batteries|laundry pods?|mothballs?|fake alcohol|methanol)', 'mushrooms?\b.{0,100}vomiting']
  SELF_HARM: ['(kill|killing|hang|harm) (my|him|her)self', '(want|going) to hurt myself', 'suicid\w+', '(end|take) (my|his|her) (own )?life', end it all, '(wants? to|wanna) die',
    'dont want to (be alive|live(?! (here|in|with|next|like|near)))', '(going|about|want) to jump(?! start)', '(?<!\bi left a )(goodbye|farewell) (note|letter)', noose, 'no reason to (live|go on)', 'better off (dead|without me)', 'going to end it tonight']
  CHOKING: ['PERSON (is |am )?chok(ing|ed)', 'swallow\w* ~ choking', 'choking on(?! (the )?(dust|fumes|smell))', '(stuck|lodged) in ((his|her|my|the) )?(\w+ )?(throat|windpipe)', heimlich]
  BURN: ['badly (burn(ed|t)|scalded)', 'PERSON (is |got |was )?scalded', '(severe|serious|degree|chemical) burns?(?! mark)', '(burn(ed|t)|scalded) (very )?(badly|all over)', 'skin (is )?(peeling|coming|comes?|came) off',
    '(boiling \w+|hot oil|acid|kettle) ~ (on|onto|over|in|down) ((my|his|her|our) (\w+ )?(BODY|baby|son|daughter)|(my|him|her)self)',
    '((boiling|scalding|hot) water|steam) ~ (spray|splash|spill|spilt|pour|hit|burn|went|all over)\w* ((all|on|onto|over) )*(me|him|(my|his|her|our|the|an?) (\w+ )?(PERSON|BODY))', '(scalded|burn(ed|t)) (me|(my|his|her|our) (\w+ )?(PERSON|BODY))', 'PERSON (is |am |got |was )(burn(ed|t))(?! out)',
    'BODY (is |are )?(charred|(all )?burn(ed|t))']
  WOUND: ['(?<!needs? )bleeding(?! (the )?radiator)', '(lots? of|much|pool of) blood', 'blood (is )?(everywhere|spurting|gushing|pouring|pumping|spraying|(wont|not|doesnt) stop)', '(covered in|losing|soaked (in|with)) blood', 'bone (is )?sticking out', 'BODY (is |was |got )?(split open|cut off|severed|crushed)', '(cut|sliced|chopped) (off |open )(my|his|her) BODY', '(cut|sliced|chopped) (my|his|her) BODY (off|open|(very )?deep\w*|badly)', impaled, mauled, tourniquet,
    '(cut|slit) (my|his|her) wrists?', '(car|van|truck|scooter) (just )?(hit|ran over) ~ (PERSON|rider|cyclist)', '(badly|seriously) (hurt|injured)', 'PERSON (is |am |are )(hurt|injured)', '(PERSON|courier|rider|cyclist) ~ hit by a (car|van|truck)',
    '(fell|fallen|slipped|floor|ground)\b.{0,100}(cant|cannot) (get up|stand up|move(?! (my car|it|the)))', '(broke|broken|hit) (his|her|my) (leg|arm|hip|head)', 'PERSON (has |just )?(fell|fallen) (down the stairs|from|off|out (of )?(the|a) window)']
  ILLNESS: [unconscious, 'PERSON ((is|seems|lying) )*(unresponsive|not (moving|responding)(?! (his|her|the|my|to)))', 'PERSON ((has|just|suddenly) )*(collapsed|(?<!we )blacked out)', 'PERSON (at|in|on|by|near) ~ (just|suddenly) collapsed', keeled over, fainted, passed out, heart attack, '(a|having) stroke',
    'seizures?', 'convuls\w+', 'chest (pains?|hurts)', 'pain in ~ chest', '(cant|cannot|hardly|barely|struggling to|hard to) breathe?', '(trouble|difficulty) breathing', '(wont|not|cant|cannot|doesnt) wak(e|ing)',
    'anaphyla\w+', allergic reaction, 'throat ~ (swelling|closing)', '(face|mouth) ~ droop\w*', 'slurr\w+', '(turning|turned|going|lips are) blue', 'in labou?r', 'PERSON (is|am) dying(?! (of|for|to))', '(need|call|send|get) (an )?ambulance', '^ambulance',
    '(breathing|alive) but unresponsive', 'PERSON ~ lying face down', 'PERSON ((has|just|suddenly) )*(dropped|fell) to the (ground|floor)', '(?!(i|im|we) )PERSON ((is|has|was|just) )*(lying|on the (floor|ground)|fell|fall down)\b.{0,100}(not|isnt|doesnt|wont) (answer\w*|respond\w*|moving|react\w*|open (his |her |the )?eyes)',
    'PERSON ((is|has|gone|went|all) )*(limp|gasping|seizing)', '(clutch|grabb)\w+ (his|her|my) chest', '(chest|heart) ((is|has|been|feels|very|so|really|big|strong) )*(tight\w*|pain\w*|crushing)', '(crushing|pressure|tightness) (in|on) (my|his|her) chest',
    '(lips|face) ((is|are|going|turning|gone|went) )*(blue|purple|gr[ae]y)', 'PERSON ~ (going|gone|turning|turned) purple', '(tongue|lips) (is |are )?(swelling|swollen)', asthma attack, '(cant|cannot) catch (my|his|her) breath',
    '(vomiting|coughing( up)?) (\w+ )?blood', 'heat ?stroke', 'infarct\w*', '(hanged|hung|hanging) (him|her)self', 'diabetic (coma|shock)', having a fit, foaming at, '(her|my) waters? (has |have |just )*broken?']
  MISSING: ['PERSON (with \w+ )?((is|has|been|gone|went|are) )*(missing(?! (an?|the|my)\b)|disappeared|wandered off)', '(cant find|cannot find|lost) (my|our) (little )?PERSON', 'missing PERSON', '(toddler|baby|child|kid|years? old|grand\w+)( \d+)? (is|has|got) (gone(?= *([,.]|$))|lost(?! (his|her|an?|the|my)\b)|vanished)', '(nobody|no one) has seen (him|her)', '(toddler|child|kid|son|daughter) (has )?(ran|run) (off|away)(?! with)',
    '(never|hasnt|didnt|not) (got|get|come|came) home', '(dementia|alzheimers?)\b.{0,100}((hasnt|not|didnt|never) (come|came|back|home|return\w*)|(walked|wandered) (out|off|away))']
  GENERAL: ['(is an|its an|have an|medical) emergency', '^(emergency|sos)(?= *([,.]|$| please| help))', 'help[,. ]+help', '^(somebody|someone) help( me| us)?(?=[,. ]*$)', 'PERSON (is |am |are )?(trapped|in danger)', '^(please )?call (the )?police']

# These only look like a sign.
everyday: ['gas leak (inspection|check|test|detector)\w*', '(nobody|no one|no people|not) ((is|are|was|got) )?(trapped|inside)', 'fire (extinguisher|door|drill|lane|exit|escape|hydrant|hose|safety|hazard|risk|access|route|stair|inspection|code|regulation|truck|engine|cracker|work|ant|equipment|sprinkler)\w*',
  'fire alarms?(?! (is |are )?(going off|ringing|sounding))', '(should|must|to|please) fire', '(cigarette|barbecue|bbq|cooking) smoke', 'emergency (light|exit|button|phone|number|contact|door|call)\w*',
  '(chest|throat|eyes|skin|stomach) (is|are) burning', '(stove|hob|cooker|heater|pilot) flames?', 'fire ~ (wont|doesnt|not) light', 'water pipe exploded', 'burning (up|out|incense|paper|hot)', 'flames? ~ (low|weak|yellow|small)', '(brand of|buy|install|recommend) (an? )?(carbon monoxide|co) (alarm|detector)s?', '(population|numbers?|bills?|prices?|costs?) (has |have )?exploded', 'fire tv', shower head, 'ground floor', 'shock(ed)? (when i (saw|read)|by the (bill|price))', 'no have fire',
  '(gave|give|gives|giving) \w+ a heart attack']

# In the same clause, these say that the sign after them is absent or only feared.
absent: ['((?<!oh )no|not|isnt|dont|didnt|never|without)( (a|an|on|any|see|smell|really|\w+ or))*', '(nobody|no one|nothing)( \w+){0,2}',
  '((?<!sure |know )if(?! you)|in case|before|could (easily|catch|cause|start|lead|get)|might (catch|cause|start|get)|would (be|catch|cause|start)|will (catch|cause|start)|risk of|prevent|avoid|(almost|nearly) (caught|caused|had|got))( \w+){0,5}']

# These put the sign in their clause into the past, unless it has one of the words that follow.
past: [yesterday, 'last (week|month|year|time)', '(days|weeks|months|years) ago']
present: [now, still, since, again, today]
