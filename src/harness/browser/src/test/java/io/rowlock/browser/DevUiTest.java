package io.rowlock.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.openqa.selenium.Keys.ENTER;
import static org.openqa.selenium.Keys.TAB;

import io.quarkus.test.QuarkusDevModeTest;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.tier.LongTier;
import jakarta.inject.Singleton;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Uses the Dev UI card of an application in dev mode. It is one test, because each test would start dev mode again. */
@LongTier
class DevUiTest {

    private static final int PORT = FreePorts.take();
    private static final String DEV_UI = "http://localhost:" + PORT + "/q/dev-ui/";
    private static final String MARKUP = "<img src=x onerror=\"window.injected=1\"><b>bold</b>";
    private static final String RECORDS = "qwc-rowlock-records >> ";
    private static final String FORM = "rowlock-send-form >> ";

    @RegisterExtension
    static final QuarkusDevModeTest APP = new QuarkusDevModeTest()
            .withApplicationRoot(jar -> jar.addClasses(Pricing.class, Order.class, Quote.class)
                    .addAsResource(new StringAsset("""
                    quarkus.application.name=pricing
                    quarkus.http.port=%d
                    quarkus.dev-ui.allow-extension-management=false
                    quarkus.analytics.disabled=true
                    quarkus.rowlock.devservices.shared=false
                    quarkus.rowlock.devservices.topic-partitions.orders=3
                    quarkus.rowlock.devservices.topic-partitions.notes=2
                    mp.messaging.incoming.audit.topic=orders
                    mp.messaging.incoming.audit.group.id=audit
                    """.formatted(PORT)), "application.properties"));

    public record Order(String item, int count) {}

    public record Quote(String item, int price) {}

    @Singleton
    public static class Pricing {
        @Incoming("orders")
        @Outgoing("quotes")
        Quote price(Order order) {
            return new Quote(order.item(), 5 * order.count());
        }

        @Incoming("audit")
        void audit(String order) {
            throw new IllegalStateException("The ledger is closed");
        }
    }

    private Browser browser;

    @BeforeEach
    void startBrowser() {
        browser = Browser.start();
    }

    @AfterEach
    void stopBrowser() {
        if (browser != null) {
            try (Browser closing = browser) {
                closing.screenshot("last");
            }
        }
    }

    @Test
    void showsTheApplicationAndSendsRecords() {
        browser.open(DEV_UI + "extensions");
        browser.find("qwc-extension-link[path*='rowlock/channels']");
        screenshots("card");
        browser.open(DEV_UI + "quarkus-rowlock/channels");
        browser.awaitText("qwc-rowlock-channels >> tr", "orders incoming orders pricing Order up");
        browser.awaitText("qwc-rowlock-channels >> tr", "quotes outgoing quotes Quote up");

        sendsAnOrderByKeyboard();
        showsTheFailedChannelAndItsLag();
        showsEveryKindOfRecordAsText();
        showsErrors();
        survivesALiveReload();

        assertThat(browser.consoleErrors()).noneMatch(error -> error.contains("rowlock"));
    }

    private void sendsAnOrderByKeyboard() {
        browser.find("qwc-rowlock-channels >> a[href*='topic=orders']").sendKeys(ENTER);
        browser.awaitText(RECORDS + ".empty", "Topic orders has no records.");
        screenshots("empty");

        browser.find(RECORDS + "#refresh").sendKeys(TAB);
        browser.type(
                TAB, "ada", TAB, "J", TAB, "{\"item\":\"oar\",\"count\":2}", TAB, "source=dev-ui", TAB, "1", ENTER);

        browser.awaitText(FORM + "[role=status]", "Sent to partition 1 at offset 0.");
        browser.awaitText(RECORDS + "tr", "1 0 ada {\"item\":\"oar\",\"count\":2} source=dev-ui");
        browser.find(RECORDS + "option[value=quotes]");
        browser.find(RECORDS + "#topic").sendKeys("quotes");
        browser.awaitText(RECORDS + "tr", "{\"item\":\"oar\",\"price\":10}");
    }

    private void showsTheFailedChannelAndItsLag() {
        openTab("Channels");
        browser.awaitText("qwc-rowlock-channels >> tr", "audit incoming orders audit String failed");
        screenshots("channels");

        openTab("Group lag");
        browser.awaitText("qwc-rowlock-lag >> h2", "pricing caught up");
        browser.awaitText("qwc-rowlock-lag >> h2", "audit 1 behind");
        screenshots("lag");
        browser.find("qwc-rowlock-lag >> #group").sendKeys("unknown", ENTER);
        browser.awaitText("qwc-rowlock-lag >> .empty", "Group unknown has no committed offsets.");

        openTab("Topics");
        browser.awaitText("qwc-rowlock-topics >> tr", "orders audit, orders 3 1 1");
        screenshots("topics");
    }

    private void showsEveryKindOfRecordAsText() {
        browser.find("qwc-rowlock-topics >> a[href*='topic=notes']").sendKeys(ENTER);
        browser.awaitText(RECORDS + ".empty", "Topic notes has no records.");
        send("<i>key</i>", "text", MARKUP, "<u>name</u>=<s>value</s>");
        browser.awaitText(RECORDS + "tr", "<i>key</i> " + MARKUP + " <u>name</u>=<s>value</s>");
        send("", "hex", "00 ff 10", "");
        browser.awaitText(RECORDS + "tr", "null hex 00 ff 10");
        send("grace", "tombstone", "", "");
        browser.awaitText(RECORDS + "tr", "grace tombstone");
        send("ada", "JSON", "{\"id\":9007199254740993,\"tags\":[\"<b>a, b</b>\"]}", "source=dev-ui");
        browser.find(RECORDS + "summary").sendKeys(ENTER);
        browser.awaitText(RECORDS + "pre", "{ \"id\": 9007199254740993, \"tags\": [ \"<b>a, b</b>\" ] }");
        screenshots("records");

        assertThat(browser.texts(RECORDS + "td :is(img, b, u, s, i:not(.muted))"))
                .isEmpty();
        assertThat(browser.script("return window.injected")).isNull();
    }

    private void showsErrors() {
        send("", "JSON", "{", "");
        browser.awaitText(FORM + "[role=status]", "The value is not valid JSON.");
        browser.script(
                "arguments[0].value = 'x'.repeat(1e6); arguments[0].form.requestSubmit()",
                browser.find(FORM + "#value"));
        browser.awaitText(FORM + "[role=status]", "The limit is 10000.");

        browser.open(DEV_UI + "quarkus-rowlock/records?topic=missing");
        browser.awaitText(RECORDS + "[role=alert]", "Topic missing does not exist");
        screenshots("error");
    }

    private void survivesALiveReload() {
        APP.modifyResourceFile("application.properties", text -> text.replace("group.id=audit", "group.id=ledger"));
        browser.open(DEV_UI + "quarkus-rowlock/group-lag");
        browser.awaitText("qwc-rowlock-lag >> h2", "ledger 1 behind");
    }

    private void openTab(String title) {
        WebElement link = browser.find("qwc-header >> qwc-extension-link[displayName='" + title + "'] >> a");
        browser.script("arguments[0].click()", link);
    }

    private void send(String key, String format, String value, String headers) {
        browser.find(FORM + "[name=valueFormat]").sendKeys(format);
        fill("#value", value);
        fill("[name=headers]", headers);
        fill("#key", key).sendKeys(Keys.chord(Keys.CONTROL, ENTER));
    }

    private WebElement fill(String selector, String text) {
        WebElement field = browser.find(FORM + selector);
        if (field.isEnabled()) {
            field.clear();
            field.sendKeys(text);
        }
        return field;
    }

    private void screenshots(String name) {
        for (String theme : List.of("dark", "light")) {
            browser.script(
                    "return import('theme-state').then(module => module.themeState.changeTo(arguments[0]))", theme);
            browser.screenshot(name + "-" + theme);
        }
    }
}
