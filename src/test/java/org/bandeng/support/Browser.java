package org.bandeng.support;

import com.deque.html.axecore.results.Rule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.support.ui.Sleeper;
import org.openqa.selenium.support.ui.WebDriverWait;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.json.JsonMapper;

/** A headless Chromium window, controlled through ChromeDriver. */
public final class Browser implements AutoCloseable {

    public static final Dimension DESKTOP = new Dimension(1280, 900);
    public static final Dimension PHONE = new Dimension(390, 844);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);
    private static final Path SCREENS = Path.of("target", "screens");

    /**
     * Functions for the scripts below. The driver's own commands take a call for each element, and with emulated device metrics
     * its click treats elements as unreachable after scrolling (ChromeDriver 156).
     */
    private static final String HELPERS = """
            const all = css => [...document.querySelectorAll(css)];
            const hasSize = element => element.offsetWidth * element.offsetHeight !== 0 || [...element.children].some(hasSize);
            const isVisible = element => element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
            const isShown = element => element.matches('option') ? isShown(element.closest('select')) : isVisible(element) && hasSize(element);
            const needsHover = element => element.checkVisibility() && getComputedStyle(element).visibility === 'hidden';
            const visibleAround = element => needsHover(element) ? visibleAround(element.parentElement) : element;
            const countFetchesOfThisTask = () => {
                const plain = window.fetch;
                window.fetch = (...request) => {
                    window.fetching = (window.fetching ?? 0) + 1;
                    const answer = plain(...request);
                    const done = () => setTimeout(() => window.fetching--);
                    answer.then(response => response.clone().text()).then(done, done);
                    return answer;
                };
                setTimeout(() => { window.fetch = plain; });
            };
            const clickAndNoteNavigation = element => {
                window.leaving = false;
                navigation.onnavigate = event => { window.leaving ||= !event.destination.sameDocument && event.downloadRequest === null; };
                // A form begins its navigation only after this script has ended.
                let submit;
                addEventListener('submit', event => { submit = event; }, { capture: true, once: true });
                element.click();
                window.leaving ||= !!submit && !submit.defaultPrevented && !submit.target.matches('[method=dialog], [target]');
            };
            const clickUnlessCovered = element => {
                if (!element) { return false; }
                element.scrollIntoView({ block: 'center', behavior: 'instant' });
                if (needsHover(element)) {
                    window.toHover = visibleAround(element);
                    return false;
                }
                const box = element.getBoundingClientRect();
                const top = document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2);
                if (!top || !(element.contains(top) || top.contains(element)) || element.disabled) { return false; }
                countFetchesOfThisTask();
                clickAndNoteNavigation(element);
                return true;
            };
            """;

    /** Returns null if there is no such element. The driver's own way takes a call for each, and walks them in a script. */
    private static final String TEXT = """
            const lines = element => (element.innerText ?? element.textContent).split('\\n').map(line => line.replace(/[ \\t\\u00a0]+/g, ' ').trim());
            const texts = all(arguments[0]).map(each => isVisible(each) ? lines(each).filter(line => line).join('\\n') : '');
            return texts.length ? texts.join('\\n') : null;""";

    /** The queue reloads itself each minute. A test waits longer than that, and so would not notice a missing live update. */
    private static final String NO_SLOW_POLLING =
            "{ const repeat = setInterval; setInterval = (task, delay) => delay < 60000 ? repeat(task, delay) : 0; }";

    private final ChromeDriver driver;
    private final Set<String> origins = new HashSet<>();
    private boolean closed;

    private Browser(ChromeDriver driver) {
        this.driver = driver;
        driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", NO_SLOW_POLLING));
    }

    /** Opens a window without cookies or stored data. */
    public static Browser open(Dimension size) {
        return new Browser(Chromium.acquire()).resize(size);
    }

    /** Changes the size of the screen, which is much cheaper than a second browser. */
    public Browser resize(Dimension size) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                java.util.Map.of(
                        "width",
                        size.width,
                        "height",
                        size.height,
                        "deviceScaleFactor",
                        1,
                        "mobile",
                        size.width < 500));
        return this;
    }

    /** Makes this window ask for another language than Chinese, such as {@code en-US}. */
    public Browser prefer(String language) {
        driver.executeCdpCommand(
                "Emulation.setUserAgentOverride",
                Map.of("userAgent", script("return navigator.userAgent"), "acceptLanguage", language));
        return this;
    }

    /** Polls more often than the default of 500 ms, which would slow down the tests. */
    private WebDriverWait waiting() {
        Instant begin = Instant.now();
        return new WebDriverWait(driver, Patience.LIMIT, BETWEEN_LOOKS, Clock.systemUTC(), pause -> {
            JobsOnDemand.testHasWaited(Duration.between(begin, Instant.now()));
            Sleeper.SYSTEM_SLEEPER.sleep(pause);
        });
    }

    public Browser go(String url) {
        if (url.startsWith("http")) {
            origins.add(url.replaceFirst("(//[^/]*).*", "$1"));
        }
        driver.get(url);
        RawMessageKeys.assertNoneIn((String) script("return document.documentElement.textContent"));
        return this;
    }

    /** Fills in the login page. */
    public void logIn(String username) {
        fill("#username", username);
        fill("#password", Staff.PASSWORD);
        click("button[type=submit]");
    }

    /** Sends a message from the simulated phone. */
    public void says(String words) {
        type("#text", words);
        click(".phone-write > button");
        awaitWords("#chat", words);
    }

    /** Keeps requests to matching addresses from leaving the browser while the action runs, as a slow network would. */
    public void holdingBack(String urlPattern, Runnable action) {
        driver.executeCdpCommand("Fetch.enable", Map.of("patterns", List.of(Map.of("urlPattern", urlPattern))));
        try {
            action.run();
        } finally {
            driver.executeCdpCommand("Fetch.disable", Map.of());
        }
    }

    public String address() {
        return driver.getCurrentUrl();
    }

    /** Waits until the element is there, and returns it. */
    public WebElement find(String css) {
        return (WebElement) awaitScript("return all(arguments[0]).find(isShown)", css);
    }

    /** Runs the script until it returns neither null nor false. */
    private Object awaitScript(String script, String argument) {
        return waiting()
                .withMessage(argument)
                .ignoring(WebDriverException.class)
                .until(any -> driver.executeScript(HELPERS + script, argument));
    }

    /** Runs the script until it has clicked, with the mouse on what shows only on hover. Then waits for the next page, or for the answer to htmx or fetch. */
    private void awaitClick(String script, String argument) {
        waiting().withMessage(argument).ignoring(WebDriverException.class).until(any -> {
            if (driver.executeScript("const wanted = window.toHover; window.toHover = null; return wanted")
                    instanceof WebElement wanted) {
                new Actions(driver).moveToElement(wanted).perform();
            }
            return driver.executeScript(HELPERS + script, argument);
        });
        Object page = awaitScript(
                "return !window.leaving && !window.fetching && document.readyState === 'complete' && !all('.htmx-request, .htmx-swapping, .htmx-settling').length"
                        + " && document.documentElement.textContent",
                "the answer to the click on " + argument);
        RawMessageKeys.assertNoneIn((String) page);
    }

    /** Waits until the element is there, and clicks it; again if the page replaced it meanwhile. */
    public void click(String css) {
        awaitClick("return clickUnlessCovered(all(arguments[0])[0])", css);
    }

    /** Moves the mouse onto an element. */
    public void hover(String css) {
        new Actions(driver).moveToElement(find(css)).perform();
    }

    /** Types into the field; again if the page replaced it meanwhile. */
    public void type(String css, String words) {
        waiting().ignoring(WebDriverException.class).until(any -> {
            find(css).sendKeys(words);
            return true;
        });
    }

    /** Types a name into a picker, and clicks the option that has exactly this name. */
    public void pick(String css, String name) {
        fill(css, "");
        type(css, name);
        awaitScript("""
                const option = all('#picker-list > *').find(each => each.firstChild.textContent === arguments[0]);
                option?.click();
                return !!option;""", name);
    }

    /** Replaces the value of a field. */
    public void fill(String css, String words) {
        driver.executeScript("arguments[0].value = arguments[1]", find(css), words);
    }

    /** Waits for a button with this caption and presses it. */
    public void press(String caption) {
        awaitClick("""
                const hasCaption = button => button.textContent.replace(/[ \\t\\r\\n]+/g, ' ').trim() === arguments[0];
                const buttons = all('button, summary').filter(hasCaption);
                return clickUnlessCovered(buttons.findLast(isShown) ?? buttons.findLast(needsHover));""", caption);
    }

    /** Presses the button in the innermost row that has these words. */
    public void pressBeside(String words, String caption) {
        awaitClick("""
                const buttons = all('button').filter(button => button.textContent.trim() === '%s' && isShown(button));
                const rowOf = at => buttons.some(other => other !== at && at.parentElement.contains(other) && !at.contains(other)) ? at : rowOf(at.parentElement);
                return clickUnlessCovered(buttons.find(button => rowOf(button).textContent.includes(arguments[0])));""".formatted(caption), words);
    }

    /** Follows the first link that begins with these words, and waits for its page. */
    public void follow(String words) {
        awaitClick(
                "return clickUnlessCovered(all('a').filter(isShown).find(link => link.textContent.trim().startsWith(arguments[0])))",
                words);
    }

    /** Waits until the element contains the text. */
    public String awaitWords(String css, String words) {
        return waiting()
                .withMessage(() ->
                        "\"%s\" in %s; there is: %s".formatted(words, css, driver.executeScript(HELPERS + TEXT, css)))
                .ignoring(WebDriverException.class)
                .until(any -> Optional.ofNullable((String) driver.executeScript(HELPERS + TEXT, css))
                        .filter(text -> text.contains(words))
                        .orElse(null));
    }

    /** Waits until the image has loaded. */
    public void awaitPicture(String css) {
        waiting().withMessage(() -> "a picture at " + css).until(any -> (Boolean) driver.executeScript(
                "const image = document.querySelector(arguments[0]); return !!image && image.naturalWidth > 0", css));
    }

    /** Waits until the audio element knows its duration and can be played. */
    public void awaitPlayable(String css) {
        waiting()
                .withMessage(() -> "a sound at %s; the browser says %s".formatted(css, complaints()))
                .until(any -> (Boolean) driver.executeScript(
                        "const sound = document.querySelector(arguments[0]); return !!sound && sound.duration > 0",
                        css));
    }

    /** Waits until there is such an element, and returns the visible text of all. So a missing page never passes for an empty one. */
    public String text(String css) {
        return (String) awaitScript(TEXT, css);
    }

    public Object script(String script, Object... arguments) {
        return driver.executeScript(script, arguments);
    }

    /** Returns the warnings and errors of the browser console. */
    public List<String> complaints() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= java.util.logging.Level.WARNING.intValue())
                .map(LogEntry::getMessage)
                // Before the first click the inbox expects this refusal, and shows a button for the sound.
                .filter(message -> !message.contains("The AudioContext was not allowed to start"))
                .toList();
    }

    /** Sends keys to the focused element. */
    public void keys(String keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** Returns the accessibility violations that axe-core finds. */
    public List<Rule> accessibility() {
        return violations(List.of());
    }

    /** Returns the serious and critical violations. That is quicker, because the other rules do not run. */
    public List<Rule> seriousViolations() {
        return violations(List.of("minor", "moderate"));
    }

    private List<Rule> violations(List<String> ignoredImpacts) {
        // AxeBuilder would load the library twice and send back every rule that passed. No page has frames.
        driver.executeCdpCommand("Runtime.evaluate", java.util.Map.of("expression", axe()));
        Object violations = driver.executeScript("""
                const ignored = axe._audit.rules.filter(rule => arguments[0].includes(rule.impact));
                const rules = Object.fromEntries(ignored.map(rule => [rule.id, { enabled: false }]));
                return axe.run({ rules, resultTypes: ['violations'] }).then(found => JSON.stringify(found.violations));""", ignoredImpacts);
        return List.of(JsonMapper.shared().readValue(String.valueOf(violations), Rule[].class));
    }

    private static String axe() {
        try {
            return new ClassPathResource("axe.min.js").getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns by how many pixels the page is wider than the screen, after it has reacted to a resize. */
    public long overflow() {
        return (long) script("""
                const page = document.documentElement;
                return new Promise(requestAnimationFrame).then(() => Math.max(0, page.scrollWidth - page.clientWidth));""");
    }

    /** Returns the first contentful paint in milliseconds, the transferred kB and the number of requests. */
    public String weight() {
        return String.valueOf(driver.executeScript("""
                const paint = performance.getEntriesByName('first-contentful-paint')[0];
                const fetched = performance.getEntriesByType('navigation').concat(performance.getEntriesByType('resource'));
                const bytes = fetched.reduce((sum, each) => sum + each.transferSize, 0);
                return [paint ? Math.round(paint.startTime) : '', (bytes / 1024).toFixed(1), fetched.length].join('\t');"""));
    }

    /** Saves a text file in the screenshot folder. */
    public static void keep(String name, String text) {
        try {
            Files.createDirectories(SCREENS);
            Files.writeString(SCREENS.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Saves a screenshot for manual review, if the tests run with {@code -Dscreens}. */
    public void photograph(String name) {
        if (!Boolean.getBoolean("screens")) {
            return;
        }
        try {
            Files.createDirectories(SCREENS);
            Files.write(SCREENS.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            Chromium.release(driver, origins);
        }
    }
}
