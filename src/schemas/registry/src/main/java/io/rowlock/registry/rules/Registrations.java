package io.rowlock.registry.rules;

import io.rowlock.registry.rules.Candidate.Normalization;
import io.rowlock.registry.rules.RegistryAccess.Right;
import io.rowlock.registry.rules.RegistryQueries.Filter;
import io.rowlock.registry.store.CompatibilityLevel;
import io.rowlock.registry.store.Mode;
import io.rowlock.registry.store.RegistryEntry;
import io.rowlock.registry.store.RegistryImage;
import io.rowlock.registry.store.SchemaDefinition;
import io.rowlock.registry.store.SchemaEntry;
import io.rowlock.registry.store.SettingsEntry;
import io.rowlock.registry.store.VersionEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** The operations on a submitted schema: lookup, compatibility check, registration and import. */
public final class Registrations {

    /** The value of an id or a version that the request does not give. */
    public static final int ABSENT = 0;

    /**
     * The outcome of a registration.
     *
     * @param recounts whether the client must receive the stored text, because it would count Protobuf's messages otherwise
     */
    public record Registered(SchemaEntry schema, int version, boolean recounts) {}

    private final RegistryQueries queries;
    private final RegistryImage image;
    private final SchemaParser parser;
    private final Deadline deadline;
    private final String subject;
    private final SchemaDefinition submitted;
    private final Normalization normalization;

    public Registrations(
            RegistryQueries queries,
            SchemaParser parser,
            Deadline deadline,
            String subject,
            SchemaDefinition submitted,
            boolean normalize) {
        this.queries = queries;
        this.image = queries.image();
        this.parser = parser;
        this.deadline = deadline;
        this.subject = subject;
        this.submitted = submitted;
        this.normalization = normalize
                ? Normalization.BY_CLIENT
                : Settings.normalizes(image, subject) ? Normalization.BY_REGISTRY : Normalization.NONE;
    }

    private Candidate candidate(Filter targets) {
        return new Candidate(queries, parser, deadline, submitted, normalization, targets);
    }

    /** Finds the subject's version that has this schema. */
    public VersionEntry lookUp(Filter filter) {
        queries.access().require(Right.READ, subject);
        queries.latest(subject, filter);
        Candidate candidate = candidate(filter);
        return candidate
                .findIn(subject, filter)
                .or(() -> candidate.findWithOtherIndexes(subject, filter))
                .orElseThrow(() -> {
                    candidate.requireValid();
                    return RegistryError.SCHEMA_NOT_FOUND.exception("Schema not found in subject '" + subject + "'.");
                });
    }

    /** Runs the check of a registration. */
    public List<String> incompatibilities() {
        queries.access().require(Right.READ, subject);
        return candidate(Filter.LIVE).incompatibilities(Settings.level(image, subject), live());
    }

    /** Checks against one version. Any schema is compatible with the latest version of an empty subject. */
    public List<String> incompatibilitiesWith(int version) {
        queries.access().require(Right.READ, subject);
        Stream<VersionEntry> versions = version == RegistryQueries.LATEST
                ? live().limit(1)
                : Stream.of(queries.existingVersion(subject, version, Filter.LIVE));
        return candidate(Filter.LIVE).incompatibilities(Settings.level(image, subject), versions);
    }

    /**
     * Registers the schema, and returns its id. A schema that the subject already has needs no write, so that producers work in
     * every mode and while the store is down.
     *
     * @param guid counts only in an import
     */
    public Decision<Registered> register(int id, int version, Optional<UUID> guid) {
        queries.access().require(Right.REGISTER, subject);
        if (id != ABSENT && Settings.mode(image, subject) == Mode.IMPORT) {
            return importAs(id, version, guid);
        }
        Candidate candidate = candidate(Filter.LIVE);
        Optional<VersionEntry> existing =
                candidate.findIn(subject, Filter.LIVE).filter(found -> matches(found, id, version));
        if (existing.isPresent()) {
            SchemaEntry stored =
                    Objects.requireNonNull(image.schema(existing.get().schemaId()));
            return Decision.unchanged(new Registered(stored, existing.get().version(), mustRecount(candidate, stored)));
        }
        candidate.requireValid();
        requireReadWrite(id);
        if (version != ABSENT && version != nextVersion()) {
            throw RegistryError.INVALID_SCHEMA.exception("The next version of subject '" + subject + "' is "
                    + nextVersion() + ", not " + version + ". Omit the version, or use the mode IMPORT.");
        }
        CompatibilityLevel level = Settings.level(image, subject);
        List<String> problems = candidate.incompatibilities(level, live());
        if (!problems.isEmpty()) {
            throw RegistryError.INCOMPATIBLE_SCHEMA.exception(
                    "The schema is incompatible with an earlier version of subject '" + subject + "' under " + level
                            + ". " + String.join(" ", problems));
        }
        SchemaDefinition definition = candidate.definition();
        SchemaEntry schema = image.idsOf(definition)
                .findFirst()
                .map(image::schema)
                .orElseGet(() -> SchemaEntry.of(successor(image.lastId(), "id"), definition));
        return decide(schema, liveVersion(nextVersion(), schema.id()));
    }

    /**
     * Confluent's Java serializer writes out the entry types of maps and counts them, and an earlier release stored such a text
     * without them. The Java deserializer counts in the stored text. The serializer does so too if the response has that text.
     */
    private boolean mustRecount(Candidate candidate, SchemaEntry stored) {
        return candidate.countsEntries()
                && submitted.text().contains("map_entry")
                && parser.signature(image, stored, false).indexes().isEmpty();
    }

    private Stream<VersionEntry> live() {
        return image.latestFirst(subject).filter(VersionEntry::isLive);
    }

    private static boolean matches(VersionEntry existing, int id, int version) {
        return (id == ABSENT || id == existing.schemaId()) && (version == ABSENT || version == existing.version());
    }

    private void requireReadWrite(int id) {
        Settings.requireWritable(image, subject);
        if (Settings.mode(image, subject) == Mode.IMPORT) {
            throw RegistryError.OPERATION_NOT_PERMITTED.exception(
                    "Subject '" + subject + "' is in mode IMPORT. Give the schema's id, or set the mode READWRITE.");
        }
        if (id != ABSENT) {
            throw RegistryError.OPERATION_NOT_PERMITTED.exception(
                    "Subject '" + subject + "' is not in mode IMPORT. Omit the id, or set that mode.");
        }
    }

    /** Records may have the id of a schema that this registry cannot parse, so such a schema is stored as it was sent. */
    Decision<Registered> importAs(int id, int version, Optional<UUID> guid) {
        queries.access().require(Right.ADMINISTER, SettingsEntry.GLOBAL);
        // The records exist already, so the indexes of Protobuf's messages must stay.
        Normalization kept = normalization == Normalization.NONE ? normalization : Normalization.BY_REGISTRY;
        Candidate candidate = new Candidate(queries, parser, deadline, submitted, kept, Filter.WITH_DELETED);
        SchemaEntry holder = image.schema(id);
        if (holder != null && !holder.isSkipped() && !candidate.isSameAs(holder)) {
            throw RegistryError.OPERATION_NOT_PERMITTED.exception(
                    "The id " + id + " was given to another schema, and ids are never reused.");
        }
        SchemaEntry schema =
                holder == null || holder.isTombstone() ? SchemaEntry.of(id, candidate.definition()) : holder;
        if (guid.isPresent() || !schema.equals(holder)) {
            // Without a GUID from the source, clients have computed one from the source's text.
            schema = withGuid(schema, guid.orElseGet(candidate.sent()::guid), candidate);
        }
        Optional<VersionEntry> existing = image.uses(id, subject)
                .filter(found -> matches(found, id, version))
                .findFirst();
        if (existing.isPresent()) {
            return decide(schema, existing.get());
        }
        if (image.version(subject, version) != null) {
            throw RegistryError.OPERATION_NOT_PERMITTED.exception("Version " + version + " of subject '" + subject
                    + "' has another schema. Delete that version permanently first.");
        }
        return decide(schema, liveVersion(version == ABSENT ? nextVersion() : version, id));
    }

    private SchemaEntry withGuid(SchemaEntry schema, UUID guid, Candidate candidate) {
        if (schema.guid().equals(guid)) {
            return schema;
        }
        UUID earlier = schema.importedGuid();
        // A GUID that was only computed from the sent text gives way to the source's own.
        if (earlier != null && !earlier.equals(candidate.sent().guid())) {
            throw RegistryError.OPERATION_NOT_PERMITTED.exception("Schema " + schema.id() + " has the GUID " + earlier
                    + ", not " + guid + ". Omit the field 'guid'.");
        }
        for (int other : image.idsOf(guid)) {
            if (other != schema.id() && !candidate.isSameAs(Objects.requireNonNull(image.schema(other)))) {
                throw RegistryError.OPERATION_NOT_PERMITTED.exception(
                        "The GUID " + guid + " belongs to schema " + other + ". Import with another 'guid'.");
            }
        }
        return schema.withImportedGuid(guid);
    }

    private VersionEntry liveVersion(int version, int id) {
        return new VersionEntry(subject, version, id, VersionEntry.State.LIVE, 0);
    }

    /** Writes the schema and the version, unless they are stored already. So repeating an import changes nothing. */
    private Decision<Registered> decide(SchemaEntry schema, VersionEntry version) {
        List<RegistryEntry> changes = new ArrayList<>();
        if (!schema.equals(image.schema(schema.id()))) {
            changes.add(schema);
        }
        if (!version.equals(image.version(subject, version.version()))) {
            changes.add(version);
        }
        return new Decision<>(
                new Registered(schema, version.version(), false), RegistryLimits.requireRoom(image, changes));
    }

    private int nextVersion() {
        return image.latestFirst(subject)
                .findFirst()
                .map(latest -> successor(latest.version(), "version"))
                .orElse(1);
    }

    private static int successor(int last, String what) {
        if (last == Integer.MAX_VALUE) {
            throw RegistryError.OPERATION_NOT_PERMITTED.exception(
                    "No " + what + " is left, because " + last + " was imported. Import with an unused " + what + ".");
        }
        return last + 1;
    }
}
