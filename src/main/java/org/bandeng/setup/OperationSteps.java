package org.bandeng.setup;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.notification.staff.GroupRobot;
import org.bandeng.notification.staff.RobotStatus;
import org.bandeng.ops.backup.LastBackup;
import org.springframework.stereotype.Component;

/** Finds out whether the installation can be left alone: it is backed up, and it can call for help. */
@Component
@RequiredArgsConstructor
public class OperationSteps {

    private final LastBackup lastBackup;
    private final GroupRobot robot;
    private final RobotStatus robotStatus;

    public List<Step> check() {
        return List.of(backup(), robot());
    }

    private Step robot() {
        Step step = Step.of("robot", robot.isConfigured(), robotStatus.failure(), "/inbox/setup/robot");
        return step.done() && !step.found().isEmpty() ? step.blockedBy("failing") : step;
    }

    public Step backup() {
        String time = lastBackup.time();
        Step step = Step.of("backup", !time.isEmpty(), time, "/inbox/setup/backup");
        return step.done() && lastBackup.isOld().orElse(false) ? step.blockedBy("old") : step;
    }
}
