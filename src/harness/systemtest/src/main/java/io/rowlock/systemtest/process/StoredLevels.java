package io.rowlock.systemtest.process;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** Lets a test give clients a feature level below the floor, which no setting can. */
public final class StoredLevels {

    private StoredLevels() {}

    /** Deletes a level in PostgreSQL, so that UpdateFeatures accepts a lower one. That lasts until a node registers again. */
    public static void forget(RowlockProcess node, String feature) {
        try (Connection sql = node.postgres().connect();
                PreparedStatement delete =
                        sql.prepareStatement("DELETE FROM rowlock.entry WHERE kind = 'feature' AND key[1] = ?")) {
            delete.setString(1, feature);
            if (delete.executeUpdate() != 1) {
                throw new IllegalStateException("The cluster has no level of " + feature);
            }
        } catch (SQLException e) {
            throw new IllegalStateException("Cannot delete the level of " + feature, e);
        }
    }
}
