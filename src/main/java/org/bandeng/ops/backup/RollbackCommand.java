package org.bandeng.ops.backup;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.BilingualText;
import org.bandeng.ops.SettingArguments;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Runs {@code rollback FILE}. */
@Command(
        name = "rollback",
        description = "Undoes an update, so that the previous release can start.",
        footer = {"", "Stop the server first, and give this command its settings."})
@RequiredArgsConstructor
public final class RollbackCommand implements Callable<Integer> {

    private final PrintStream out;

    @Mixin
    private final SettingArguments settings = new SettingArguments();

    @Parameters(paramLabel = "FILE", description = "What the update saved: backups/schema-N.zip in the data directory.")
    private Path file = Path.of("");

    @Override
    public Integer call() {
        Path backup = file.toAbsolutePath().normalize();
        if (!Files.isRegularFile(backup)) {
            out.println(BackupCommands.NO_FILE.formatted(backup));
            return ExitCode.SOFTWARE;
        }
        return BackupCommands.withStores(settings.forCommand("rollback"), out, environment -> {
            Path saved = Rollback.run(
                    BackupCommands.flyway(environment),
                    BackupCommands.dataDirectory(environment),
                    BackupCommands.dialogFolder(environment),
                    backup);
            return new BilingualText(
                            "The data and the scripts in %s are as before the update. Start the previous release. What was written since is in %s.",
                            "数据和 %s 中的对话脚本已回退到升级前，请启动原来的版本。升级后写入的内容保存在 %s。")
                    .formatted(BackupCommands.dialogFolder(environment), saved);
        });
    }
}
