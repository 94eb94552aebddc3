package org.bandeng.ops;

import java.io.PrintStream;
import java.util.List;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Settings;
import org.bandeng.wechat.AccountMenu;
import org.bandeng.wechat.PlaceQrCodes;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;

/** The command-line alternatives to the pages of the official account. They start the application beside a running one. */
public final class AccountCommands {

    private AccountCommands() {}

    /** Runs {@code menu publish}. */
    @Command(name = "menu", description = "Publishes the menu of the official account.")
    @RequiredArgsConstructor
    public static final class MenuCommands {

        private final Startup startup;
        private final PrintStream out;

        @Command(description = "Sends menu.yaml to WeChat. Takes the settings of the server.")
        int publish(@Mixin SettingArguments settings) {
            return run(
                    startup,
                    settings.forCommand("menu publish"),
                    out,
                    beans -> beans.getBean(AccountMenu.class)
                            .publish()
                            .thenReturn("The menu is published; phones show it within five minutes."));
        }
    }

    /** Runs {@code qr make}. */
    @Command(name = "qr", description = "Makes the QR codes for doors.")
    @RequiredArgsConstructor
    public static final class QrCommands {

        private final Startup startup;
        private final PrintStream out;

        @Command(description = "Asks WeChat for the missing codes. Takes the settings of the server.")
        int make(@Mixin SettingArguments settings) {
            return run(
                    startup,
                    settings.forCommand("qr make"),
                    out,
                    beans -> beans.getBean(PlaceQrCodes.class)
                            .createMissing()
                            .map(made -> made + " QR codes were made; print them at /inbox/qr."));
        }
    }

    private static int run(
            Startup startup, List<String> settings, PrintStream out, Function<ApplicationContext, Mono<String>> work) {
        try (ConfigurableApplicationContext context = startup.start(settings)) {
            if (context.getBean(Settings.class).isSandbox()) {
                out.println("That did not work: no official account is set; the sandbox needs no commands");
                return ExitCode.SOFTWARE;
            }
            try {
                out.println(work.apply(context).block());
                return ExitCode.OK;
            } catch (RuntimeException e) {
                out.println("That did not work: " + Exceptions.unwrap(e).getMessage());
                return ExitCode.SOFTWARE;
            }
        }
    }
}
