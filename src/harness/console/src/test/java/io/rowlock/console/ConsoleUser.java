package io.rowlock.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.browser.Browser;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WrapsDriver;
import org.openqa.selenium.chromium.HasCdp;
import org.openqa.selenium.interactions.Actions;

/** Uses the console with the keyboard alone: it reaches every control with the Tab key. Not thread-safe. */
final class ConsoleUser implements AutoCloseable {

    /** Whether the focus is on the control with the given label. While a dialog is open, it is always in that dialog. */
    private static final String HAS_FOCUS = """
            const control = document.activeElement
            const label = control.ariaLabel ?? control.labels?.[0]?.innerText.split('\\n')[0] ?? control.innerText
            return control.matches('a, button, input, select, textarea') && label.trim() === arguments[0]
            """;

    private final Browser browser = Browser.start();

    Browser browser() {
        return browser;
    }

    /** Loads the console afresh, at a path such as {@code /topics}. */
    void open(RowlockProcess node, String path) {
        browser.open("about:blank");
        browser.open("http://127.0.0.1:" + node.httpPort() + "/#" + path);
        browser.find("h1");
    }

    /** Follows a link, or presses a button. */
    void press(String label) {
        tabTo(label);
        Wait.until(
                label + " is not locked",
                () -> Boolean.FALSE.equals(
                        browser.script("return document.activeElement.matches('.primary[aria-disabled=true]')")));
        browser.type(Keys.ENTER);
    }

    Actions mouse() {
        return new Actions(((WrapsDriver) browser.find("html")).getWrappedDriver());
    }

    /** Lets the node handle the next request that produces records, and drops its response. */
    void loseNextProduceResponse() {
        browser.script("""
                const original = fetch
                window.fetch = async (url, options) => {
                  const response = await original(url, options)
                  if (options.method !== 'POST' || !url.endsWith('/records')) return response
                  window.fetch = original
                  throw new TypeError('The connection is lost')
                }""");
    }

    void useWidth(int pixels) {
        devTools(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", pixels, "height", 900, "deviceScaleFactor", 1, "mobile", false));
    }

    /** Replaces the text of a field. */
    void fill(String label, String text) {
        tabTo(label);
        browser.script("document.activeElement.select()");
        browser.type(Keys.BACK_SPACE, text);
    }

    void choose(String label, String option) {
        tabTo(label);
        browser.type(Keys.HOME);
        Wait.until(label + " has the option " + option, () -> {
            boolean isChosen = option.equals(browser.script("return document.activeElement.selectedOptions[0].text"));
            if (!isChosen) {
                browser.type(Keys.DOWN);
            }
            return isChosen;
        });
    }

    void check(String label) {
        tabTo(label);
        browser.type(Keys.SPACE);
    }

    /** Presses a dialog's button, and waits until the dialog has closed with this message. */
    void confirm(String label, String message) {
        press(label);
        sees(".toasts", message);
    }

    void sees(String selector, String text) {
        browser.awaitText(selector, text);
    }

    void seesRow(String text) {
        sees("tbody tr", text);
    }

    List<String> rows() {
        return browser.texts("main tbody tr");
    }

    void awaitRows(int count) {
        Wait.await("the table's rows").untilAsserted(() -> assertThat(rows()).hasSize(count));
    }

    /** Gives the page the size of a phone, or that of the window again. */
    void usePhone(boolean isPhone) {
        devTools(
                isPhone ? "Emulation.setDeviceMetricsOverride" : "Emulation.clearDeviceMetricsOverride",
                isPhone ? Map.of("width", 390, "height", 1100, "deviceScaleFactor", 1, "mobile", false) : Map.of());
    }

    void openFirstRecord() {
        press(Objects.requireNonNull(browser.find("main tbody button").getDomAttribute("aria-label")));
    }

    /** Reads the clipboard, even if the test has hidden its API from the page. */
    String clipboard() {
        devTools(
                "Browser.grantPermissions",
                Map.of("permissions", List.of("clipboardReadWrite", "clipboardSanitizedWrite")));
        return String.valueOf(
                browser.script("return Reflect.get(Navigator.prototype, 'clipboard', navigator).readText()"));
    }

    void saveDownloadsIn(Path directory) {
        devTools("Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", directory.toString()));
    }

    private void devTools(String command, Map<String, Object> parameters) {
        ((HasCdp) ((WrapsDriver) browser.find("html")).getWrappedDriver()).executeCdpCommand(command, parameters);
    }

    /** Whether the first match of a selector is within the window's width, and within its table cell. */
    boolean isInView(String selector) {
        return Boolean.TRUE.equals(browser.script("""
                const box = arguments[0].getClientRects()[0], cell = arguments[0].closest('td').getBoundingClientRect()
                return box.width > 0 && box.right <= Math.min(cell.right, innerWidth) + 1 && box.bottom <= cell.bottom + 1
                """, browser.find(selector)));
    }

    void goBack() {
        browser.script("history.back()");
    }

    /** Returns the browser's errors, such as exceptions and violations of the CSP. A failed request is not one. */
    List<String> scriptErrors() {
        return browser.consoleErrors().stream()
                .filter(error -> !error.contains("Failed to load resource") && !error.contains("net::ERR_"))
                .toList();
    }

    private void tabTo(String label) {
        Wait.until("the Tab key reaches " + label, () -> {
            boolean hasFocus = Boolean.TRUE.equals(browser.script(HAS_FOCUS, label));
            if (!hasFocus) {
                browser.type(Keys.TAB);
            }
            return hasFocus;
        });
    }

    @Override
    public void close() {
        browser.close();
    }
}
