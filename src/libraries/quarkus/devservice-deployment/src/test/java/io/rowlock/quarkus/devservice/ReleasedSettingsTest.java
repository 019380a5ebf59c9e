package io.rowlock.quarkus.devservice;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.runtime.util.StringUtil;
import io.rowlock.testkit.project.Release;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that every released {@code quarkus.rowlock} setting is still mapped, and passes the check for misspelt names. */
class ReleasedSettingsTest {

    @Test
    void releasedSettingsAreKept() {
        List<String> released = Release.newest().lines("extension-settings.txt");
        assertThat(Arrays.stream(DevServiceConfig.class.getMethods()).map(ReleasedSettingsTest::name))
                .containsAll(released.stream()
                        .map(name -> name.replaceAll("<\\w+>", "*"))
                        .toList());
        released.forEach(SettingNamesProcessor::checkName);
    }

    private static String name(Method setting) {
        String name = DevServiceConfig.PREFIX + "." + StringUtil.hyphenate(setting.getName());
        return setting.getReturnType() == Map.class ? name + ".*" : name;
    }
}
