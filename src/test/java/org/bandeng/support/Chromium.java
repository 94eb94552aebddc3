package org.bandeng.support;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.openqa.selenium.SessionNotCreatedException;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;

/** Starts headless Chromium and reuses it, because a start and its first page cost as much as four more pages. */
final class Chromium {

    /**
     * Chromium without its own user interface, which needs less CPU. Debian's wrapper in {@code /usr/bin} does not pass on
     * signals, so the browser would outlive the test.
     */
    private static final Path HEADLESS_SHELL = Path.of("/usr/lib/chromium/chromium-headless-shell");

    private static final Deque<ChromeDriver> IDLE = new ConcurrentLinkedDeque<>();

    private static volatile boolean sandboxWorks =
            !System.getProperty("user.name").equals("root");

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> IDLE.forEach(ChromeDriver::quit)));
    }

    private Chromium() {}

    /** Returns a browser without cookies, stored data or console messages. */
    static ChromeDriver acquire() {
        return Optional.ofNullable(IDLE.poll()).orElseGet(Chromium::start);
    }

    /** Erases what a test has left at these origins. A browser that cannot be reset is ended instead. */
    static void release(ChromeDriver driver, Set<String> origins) {
        // With -Dscreens pages are weighed, which needs an empty cache.
        if (!Boolean.getBoolean("screens") && reset(driver, origins)) {
            IDLE.push(driver);
        } else {
            driver.quit();
        }
    }

    private static boolean reset(ChromeDriver driver, Set<String> origins) {
        try {
            // A new tab has its own session storage and history.
            Set<String> used = driver.getWindowHandles();
            String fresh = driver.switchTo().newWindow(WindowType.TAB).getWindowHandle();
            used.forEach(tab -> driver.switchTo().window(tab).close());
            driver.switchTo().window(fresh);
            driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
            origins.forEach(origin -> driver.executeCdpCommand(
                    "Storage.clearDataForOrigin", Map.of("origin", origin, "storageTypes", "local_storage")));
            // Reading the log empties it.
            driver.manage().logs().get(LogType.BROWSER);
            return true;
        } catch (WebDriverException e) {
            return false;
        }
    }

    /** Chromium's sandbox does not work for root, or where user namespaces are forbidden. The tests open only their own pages. */
    private static ChromeDriver start() {
        if (sandboxWorks) {
            try {
                return start(List.of());
            } catch (SessionNotCreatedException noSandbox) {
                sandboxWorks = false;
            }
        }
        return start(List.of("--no-sandbox", "--no-zygote"));
    }

    private static ChromeDriver start(List<String> flags) {
        ChromeOptions options = new ChromeOptions();
        options.addArguments(
                "--headless",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--no-first-run",
                "--accept-lang=zh-CN",
                // Fewer processes need less CPU.
                "--in-process-gpu",
                "--enable-features=NetworkServiceInProcess2",
                "--disable-features=RenderDocument,SpareRendererForSitePerProcess",
                "--force-device-scale-factor=1",
                "--window-size=1440,900");
        options.setScriptTimeout(Patience.LIMIT);
        options.setBinary(binary().toFile());
        options.addArguments(flags);
        options.setCapability("goog:loggingPrefs", Map.of(LogType.BROWSER, "ALL"));
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(SystemProgram.find("chromedriver").toFile())
                .withTimeout(Patience.LIMIT)
                .build();
        return new ChromeDriver(service, options);
    }

    private static Path binary() {
        Path found = SystemProgram.find("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome");
        return found.endsWith(HEADLESS_SHELL.getFileName()) && Files.isExecutable(HEADLESS_SHELL)
                ? HEADLESS_SHELL
                : found;
    }
}
