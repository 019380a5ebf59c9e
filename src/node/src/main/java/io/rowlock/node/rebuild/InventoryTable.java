package io.rowlock.node.rebuild;

import static io.rowlock.node.rebuild.MetadataSnapshot.JSON;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.TimelinePosition;
import io.rowlock.node.rebuild.Inventory.Replica;
import io.rowlock.store.jdbc.DatabaseContents;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Collects the inventories of directories on different machines in the database. The table exists only while a rebuild waits for
 * more directories, so it is not part of a migration.
 */
final class InventoryTable {

    private static final String TABLE = DatabaseContents.REBUILD_TABLE;

    private static final String CREATE = "CREATE TABLE " + TABLE
            + " (node_id integer PRIMARY KEY, directory_id text NOT NULL, inventory text NOT NULL, snapshot bytea)";

    private InventoryTable() {}

    /** The table must exist. */
    static List<Inventory> read(Connection connection) throws SQLException {
        List<Inventory> inventories = new ArrayList<>();
        try (Statement select = connection.createStatement();
                ResultSet rows =
                        select.executeQuery("SELECT node_id, directory_id, inventory, snapshot FROM " + TABLE)) {
            while (rows.next()) {
                inventories.add(decode(rows.getInt(1), rows.getString(2), rows.getString(3), rows.getBytes(4)));
            }
        }
        return inventories;
    }

    /** Replaces the table with one that holds these inventories. */
    static void write(Connection connection, List<Inventory> inventories) throws SQLException {
        drop(connection);
        try (Statement create = connection.createStatement()) {
            create.execute(CREATE);
        }
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO " + TABLE + " VALUES (?, ?, ?, ?)")) {
            for (Inventory inventory : inventories) {
                MetadataImage snapshot = inventory.snapshot();
                insert.setInt(1, inventory.nodeId());
                insert.setString(2, inventory.directoryId());
                insert.setString(3, encode(inventory));
                insert.setBytes(4, snapshot == null ? null : MetadataSnapshot.encode(snapshot));
                insert.executeUpdate();
            }
        }
    }

    static void drop(Connection connection) throws SQLException {
        try (Statement drop = connection.createStatement()) {
            drop.execute("DROP TABLE IF EXISTS " + TABLE);
        }
    }

    private static String encode(Inventory inventory) {
        JsonArrayBuilder replicas = JSON.createArrayBuilder();
        for (Replica replica : inventory.replicas()) {
            replicas.add(JSON.createArrayBuilder()
                    .add(replica.topic())
                    .add(replica.topicId().toString())
                    .add(replica.partition())
                    .add(replica.leaderEpoch()));
        }
        JsonObjectBuilder json = JSON.createObjectBuilder()
                .add("knownNodes", JSON.createArrayBuilder(inventory.knownNodes()))
                .add("snapshotMaintained", inventory.snapshotMaintained())
                .add("replicas", replicas)
                .add("unreadable", JSON.createArrayBuilder(inventory.unreadable()));
        String clusterId = inventory.clusterId();
        if (clusterId != null) {
            json.add("clusterId", clusterId);
        }
        TimelinePosition seen = inventory.seen();
        if (seen != null) {
            json.add("history", seen.timeline().toString())
                    .add("version", seen.version())
                    .add("change", seen.changeId().toString());
        }
        return json.build().toString();
    }

    private static Inventory decode(int nodeId, String directoryId, String text, byte @Nullable [] snapshot) {
        try (JsonReader reader = JSON.createReader(new StringReader(text))) {
            JsonObject json = reader.readObject();
            return new Inventory(
                    nodeId,
                    directoryId,
                    json.getString("clusterId", null),
                    json.containsKey("history") ? position(json) : null,
                    Set.copyOf(json.getJsonArray("knownNodes").getValuesAs(JsonNumber::intValue)),
                    snapshot == null ? null : MetadataSnapshot.decode(snapshot),
                    json.getBoolean("snapshotMaintained"),
                    json.getJsonArray("replicas").getValuesAs(InventoryTable::replica),
                    json.getJsonArray("unreadable").getValuesAs(JsonString::getString));
        }
    }

    private static TimelinePosition position(JsonObject json) {
        return new TimelinePosition(
                json.getString("clusterId"),
                UUID.fromString(json.getString("history")),
                json.getJsonNumber("version").longValueExact(),
                UUID.fromString(json.getString("change")));
    }

    private static Replica replica(JsonArray json) {
        return new Replica(json.getString(0), UUID.fromString(json.getString(1)), json.getInt(2), json.getInt(3));
    }
}
