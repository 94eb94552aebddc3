package org.bandeng.ops;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.wechat.AccountMenu;
import org.bandeng.wechat.PlaceQrCodes;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Runs the command-line alternatives to admin pages: {@code menu publish} and {@code qr make}. */
@Component
@RequiredArgsConstructor
public class Commands {

    /** The property that carries the command from the command line. */
    public static final String PROPERTY = "bandeng.command";

    private static final Set<List<String>> ALL = Set.of(List.of("menu", "publish"), List.of("qr", "make"));

    private final AccountMenu menu;
    private final PlaceQrCodes codes;
    private final Environment environment;

    /** Finds the command in the arguments; empty for a normal start. */
    public static Optional<String> parse(String... arguments) {
        List<String> words = List.of(arguments).stream()
                .filter(argument -> !argument.startsWith("-"))
                .toList();
        return ALL.contains(words) ? Optional.of(String.join(" ", words)) : Optional.empty();
    }

    /** Runs the command, if there is one, and ends the program. */
    @EventListener(ApplicationReadyEvent.class)
    void run(ApplicationReadyEvent ready) {
        String command = environment.getProperty(PROPERTY, "");
        if (command.isEmpty()) {
            return;
        }
        Mono<String> work = environment.getProperty("bandeng.wechat.app-id", "").isBlank()
                ? Mono.error(new IllegalStateException("no official account is set; the sandbox needs no commands"))
                : execute(command);
        int exit = work.map(said -> printResult(said, 0))
                .onErrorResume(problem -> Mono.just(printResult("That did not work: " + problem.getMessage(), 1)))
                .blockOptional()
                .orElse(1);
        Thread end = new Thread(
                () -> System.exit(SpringApplication.exit(ready.getApplicationContext(), () -> exit)), "command-end");
        end.start();
    }

    private Mono<String> execute(String command) {
        return command.equals("menu publish")
                ? menu.publish().thenReturn("The menu is published; phones show it within five minutes.")
                : codes.createMissing().map(made -> made + " QR codes were made; print them at /inbox/qr.");
    }

    @SuppressWarnings("java:S106")
    private static int printResult(String words, int exit) {
        System.out.println(words);
        return exit;
    }
}
