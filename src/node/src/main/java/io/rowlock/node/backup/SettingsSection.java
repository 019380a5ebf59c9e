package io.rowlock.node.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.config.StartupSettings;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.stream.Collectors;

/** The format of the section {@value #NAME}: a line with the name and the URL-encoded value of each setting. */
final class SettingsSection {

    static final String NAME = "settings";

    private SettingsSection() {}

    static byte[] encode(StartupSettings settings) {
        return settings.values().entrySet().stream()
                .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), UTF_8) + "\n")
                .collect(Collectors.joining("", "# Static broker settings\n", ""))
                .getBytes(UTF_8);
    }

    static StartupSettings decode(byte[] content) {
        return new StartupSettings(new String(content, UTF_8)
                .lines()
                .skip(1)
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> URLDecoder.decode(parts[1], UTF_8))));
    }
}
