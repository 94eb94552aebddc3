# 其他：别的脚本都不管的事，也不能没人管。
dialog: other
title: 其他事项
purpose: 什么都不是的事也登记下来，请社区看过再分派。
owner: 社区服务中心
start: [其他, 其他问题]
in passing: true
english examples: [the rubbish has not been collected, rubbish is piled next to the lift, the trash bins are overflowing, trash in the parking garage, the garbage smells,
  garbage is dumped beside the bins, the neighbours make noise at night, loud music at night, noisy drilling and renovation, "renovation noise, drilling all day", a noisy party with music,
  a dog barks all day, dog mess in the elevator, a dog without a leash is barking, stray cats, stray cats and rats, there are rats and cockroaches, cockroaches and mosquitoes, mosquitoes and wasps,
  a wasp nest in a tree, a tree branch is hanging down, the branches need cutting, the door lock is broken, the entrance door does not lock, the door does not close, the intercom is dead,
  the intercom does not open the door, my access card does not open the gate, I lost my access key, a window is cracked, the window glass is damaged, the bench is damaged, a bench is loose,
  the handrail is loose, the stairs are dirty, nobody cleans the dirty hallway, the corridor needs cleaning, my bike was stolen, my parcel was stolen, the parcel locker is stuck,
  the management fee is wrong, I was charged the property fee twice, a hole in the pavement, the tiles are loose, old furniture blocks the corridor, a mattress was dumped,
  a sofa and a mattress block the landing, the wall has a crack, graffiti on the wall, litter and cigarette butts, litter and dog poo]
steps:
  - hear: detail
    label: 补充

  - hear: place
    accept: place
    home: false

  - ticket: open
    summary: "{request} {detail}"

  - call: registered
