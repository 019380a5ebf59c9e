package io.rowlock.quarkus.devservice;

import io.quarkus.builder.item.MultiBuildItem;
import io.quarkus.runtime.util.StringUtil;
import java.util.Arrays;
import java.util.List;

/** The {@code quarkus.rowlock} settings of one configuration interface. */
public final class SettingsBuildItem extends MultiBuildItem {

    private final List<String> names;

    public SettingsBuildItem(String prefix, Class<?> mapping) {
        this.names = Arrays.stream(mapping.getMethods())
                .map(method -> prefix + "." + StringUtil.hyphenate(method.getName()))
                .sorted()
                .toList();
    }

    List<String> names() {
        return names;
    }
}
