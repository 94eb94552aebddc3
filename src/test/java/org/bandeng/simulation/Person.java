package org.bandeng.simulation;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The people of a simulated month. */
enum Person {
    LI("李桂兰", "3", "1单元", "501"),
    WANG("王建国", "3", "1单元", "602"),
    ZHANG("张淑芬", "3", "2单元", "403"),
    MA("马德福", "5", "1单元", "704"),
    ZHOU("周玉梅", "5", "2单元", "805"),
    ZHAO("赵师傅", Role.STEWARD),
    QIAN("钱师傅", Role.STEWARD),
    SUN("孙师傅", Role.STEWARD),
    CHEN("陈秀英", Role.STEWARD),
    HANDLER("刘强", Role.HANDLER),
    CLERK("王芳", Role.DISPATCHER),
    /** Takes no step, so she knows only what she is sent. */
    DISPATCHER("杨敏", Role.DISPATCHER),
    /** The dispatchers of the two companies. Their accounts have no area, so only their employers restrict them. */
    MANAGER("韩经理", Role.DISPATCHER),
    RIVAL("胡经理", Role.DISPATCHER),
    VIEWER("何书记", Role.VIEWER),
    /** Has no WeChat, and so no way to work on a ticket. */
    AUDITOR("高主任", Role.VIEWER);

    enum Role {
        RESIDENT,
        STEWARD,
        HANDLER,
        DISPATCHER,
        VIEWER
    }

    final String fullName;
    final Role role;
    final String building;
    final String unit;
    final String room;

    Person(String fullName, String building, String unit, String room) {
        this(fullName, Role.RESIDENT, building, unit, room);
    }

    Person(String fullName, Role role) {
        this(fullName, role, "", "", "");
    }

    Person(String fullName, Role role, String building, String unit, String room) {
        this.fullName = fullName;
        this.role = role;
        this.building = building;
        this.unit = unit;
        this.room = room;
    }

    static List<Person> withRole(Role... roles) {
        return Stream.of(values())
                .filter(each -> List.of(roles).contains(each.role))
                .toList();
    }

    static String[] codes(Role... roles) {
        return withRole(roles).stream().map(Person::code).toArray(String[]::new);
    }

    /** Returns those whom somebody may try to give a ticket. */
    static String[] assigneeCodes() {
        return Stream.of(ZHAO, QIAN, SUN, CHEN, HANDLER, AUDITOR)
                .map(Person::code)
                .toArray(String[]::new);
    }

    static Person of(String code) {
        return valueOf(code.toUpperCase(Locale.ROOT));
    }

    String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    String phone() {
        return "13800000" + room;
    }
}
