package org.bandeng.support;

import static org.awaitility.Awaitility.await;

import java.util.Set;
import org.bandeng.sandbox.Faults;
import org.bandeng.sandbox.SimulatedAccount;
import org.bandeng.wechat.rights.AccountRights;

/** A program without an official account, which has the simulated WeChat and the demo. */
final class TestSandbox {

    final TestProgram program = TestProgram.start(
            PreparedData.directory(),
            "--bandeng.community.name=幸福里社区",
            "--bandeng.dialogs.path=" + ShippedDialogs.copyInto(TestEnvironment.temporary()));

    private final ProgramSnapshot atStart;

    TestSandbox() {
        SimulatedAccount account = program.bean(SimulatedAccount.class);
        await("the menu").until(() -> account.menu().isPresent());
        program.bean(AccountRights.class).check().block();
        atStart = ProgramSnapshot.of(program);
    }

    void reset() {
        program.bean(Faults.class).set(Set.of());
        atStart.restore();
    }
}
