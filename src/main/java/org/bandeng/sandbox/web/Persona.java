package org.bandeng.sandbox.web;

import java.util.stream.Stream;
import org.bandeng.crypto.RandomCodes;
import org.bandeng.data.Coded;

/** Whose phone the simulator shows. The beginning of the phone's openid tells it. */
enum Persona implements Coded {
    RESIDENT("oSandbox"),
    NEIGHBOUR("oSandboxNeighbour"),
    REPAIRER("oSandboxRepairer");

    private final String prefix;

    Persona(String prefix) {
        this.prefix = prefix;
    }

    static Persona of(String openId) {
        return Stream.of(NEIGHBOUR, REPAIRER)
                .filter(persona -> openId.startsWith(persona.prefix))
                .findFirst()
                .orElse(RESIDENT);
    }

    String newOpenId() {
        return prefix + RandomCodes.hex(10);
    }

    /** Returns the name of the cookie that keeps this phone while the browser shows another. */
    String cookieName() {
        return SimulatorController.COOKIE + "-" + code();
    }
}
