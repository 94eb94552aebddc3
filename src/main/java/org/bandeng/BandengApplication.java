package org.bandeng;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.community.importer.DemoTown;
import org.bandeng.community.importer.DirectoryMistakesException;
import org.bandeng.embedded.CannotStartException;
import org.bandeng.nlu.ExampleUnderstanding;
import org.bandeng.ops.BackupCommands;
import org.bandeng.ops.Commands;
import org.bandeng.studio.DialogCommands;
import org.bandeng.studio.EvalCommand;
import org.bandeng.yaml.ProblemsException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.boot.context.properties.bind.BindException;

/** Starts the webhook, the staff inbox and, without a WeChat account, the sandbox. Alternatively runs one command and exits. */
@SpringBootApplication
@ConfigurationPropertiesScan
public class BandengApplication {

    /** The exceptions that indicate an invalid setting, script or directory file. */
    private static final Set<Class<?>> WRONG_CONFIGURATION =
            Set.of(BindException.class, ProblemsException.class, DirectoryMistakesException.class);

    public static void main(String[] args) {
        Optional<Integer> exit = DialogCommands.run(System.out, args)
                .or(() -> EvalCommand.run(System.out, args))
                .or(() -> DemoTown.run(System.out, args))
                .or(() -> BackupCommands.run(System.out, args));
        if (exit.isPresent()) {
            System.exit(exit.get());
        }
        // Netty would load the flight recorder for its allocation events.
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
        loadModelsInBackground();
        try {
            SpringApplication.run(
                    BandengApplication.class,
                    Commands.parse(args)
                            .map(command -> commandArguments(args, command))
                            .orElse(args));
        } catch (RuntimeException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (WRONG_CONFIGURATION.contains(cause.getClass())) {
                    System.exit(CannotStartException.WRONG_CONFIGURATION);
                }
            }
            throw e;
        }
        shrinkHeap();
    }

    /** Shrinks the heap, because startup needs far more memory than normal operation. The JVM would not release it later. */
    private static void shrinkHeap() {
        HotSpotDiagnosticMXBean java = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        // The percentage of the heap that the JVM keeps free; the default is 40 to 70.
        java.setVMOption("MinHeapFreeRatio", "10");
        java.setVMOption("MaxHeapFreeRatio", "20");
        System.gc();
    }

    /** Builds the arguments for a command. It uses a random port, because a server may be running with the same arguments. */
    private static String[] commandArguments(String[] args, String command) {
        return Stream.concat(
                        Arrays.stream(args)
                                .filter(argument -> argument.startsWith("-"))
                                .filter(argument -> !argument.startsWith("--server.port=")
                                        && !argument.startsWith("--server.address=")),
                        Stream.of(
                                "--" + Commands.PROPERTY + "=" + command,
                                "--server.port=0",
                                "--server.address=127.0.0.1"))
                .toArray(String[]::new);
    }

    /** Uses the second core, which is idle while Spring reads its configuration. */
    private static void loadModelsInBackground() {
        Thread loader = new Thread(ExampleUnderstanding::loadShippedModels, "model-loader");
        loader.setDaemon(true);
        loader.start();
    }
}
