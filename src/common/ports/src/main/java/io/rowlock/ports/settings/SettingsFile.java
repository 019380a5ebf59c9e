package io.rowlock.ports.settings;

import io.rowlock.ports.Disk;
import io.rowlock.ports.DiskFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The content of a properties file, as {@link Properties} reads it.
 *
 * @param warnings name the secrets that may have lost a backslash
 */
public record SettingsFile(Map<String, String> values, List<String> warnings) {

    public static final int BYTES_MAX = 1 << 20;

    private static final Pattern LONE_BACKSLASH =
            Pattern.compile("(?<!\\\\)(?:\\\\\\\\)*+\\\\(?!u\\p{XDigit}{4})[\\p{L}\\d]");
    private static final Pattern CONTINUED = Pattern.compile("(?<!\\\\)(?:\\\\\\\\)*+\\\\$");
    private static final Pattern SETTING = Pattern.compile("(rowlock|quarkus)\\.\\S+\\s*=.*");

    /**
     * @param rejectsLoneBackslash selects the keys whose values never need an escape sequence
     * @throws InvalidConfigException if the file is unreadable, or a backslash would silently change a value
     */
    public static SettingsFile read(Disk disk, Path path, Predicate<String> rejectsLoneBackslash) {
        try (DiskFile opened = disk.openForRead(path)) {
            if (opened.size() > BYTES_MAX) {
                throw new InvalidConfigException(path
                        + " is larger than 1 MiB, the limit for a settings file: check that it is the right file.");
            }
            String text = TextFiles.decode(disk.readAll(path));
            List<String> warnings = checkBackslashes(path, text, rejectsLoneBackslash);
            Properties parsed = new Properties();
            parsed.load(new StringReader(text));
            Map<String, String> values = new TreeMap<>();
            parsed.stringPropertyNames().forEach(key -> values.put(key, parsed.getProperty(key)));
            return new SettingsFile(values, warnings);
        } catch (CharacterCodingException e) {
            throw new InvalidConfigException(path + " is not UTF-8: save the file as UTF-8.");
        } catch (IllegalArgumentException malformedEscape) {
            throw new InvalidConfigException(
                    path + " has \\u without four hexadecimal digits: write each backslash as \\\\.");
        } catch (AccessDeniedException e) {
            throw new InvalidConfigException(path + " cannot be read: give this user permission to read it.");
        } catch (IOException e) {
            throw new InvalidConfigException(
                    path + " cannot be read (" + e.getMessage() + "): make it a readable file, or remove it.");
        }
    }

    private static List<String> checkBackslashes(Path path, String text, Predicate<String> rejectsLoneBackslash) {
        List<String> warnings = new ArrayList<>();
        List<String> lines = text.lines().map(String::stripLeading).toList();
        String key = "";
        boolean continued = false;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (!continued) {
                if (line.startsWith("#") || line.startsWith("!")) {
                    continue;
                }
                key = line.split("[\\s=:]", 2)[0];
            } else if (SETTING.matcher(line).matches()) {
                throw new InvalidConfigException(
                        "Line " + i + " of " + path
                                + " ends with a backslash, which makes the next setting part of its value: remove the backslash.");
            }
            if (LONE_BACKSLASH.matcher(line).find()) {
                String problem =
                        "Line " + (i + 1) + " of " + path + " has a single backslash, which is an escape character: ";
                if (SettingText.isSecret(key)) {
                    warnings.add(problem + "write \\\\ if " + key + " contains one");
                } else if (rejectsLoneBackslash.test(key)) {
                    throw new InvalidConfigException(problem + "write \\\\ instead, or / in a path.");
                }
            }
            continued = CONTINUED.matcher(line).find();
        }
        return warnings;
    }
}
