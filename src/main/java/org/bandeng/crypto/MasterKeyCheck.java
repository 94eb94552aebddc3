package org.bandeng.crypto;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;
import org.springframework.stereotype.Component;

/** Tries the master key before an update changes the tables. {@link Secrets} can be used only after that. */
@Component
@RequiredArgsConstructor(access = AccessLevel.PACKAGE)
public class MasterKeyCheck {

    private final MasterKey master;

    /** Stops the start unless the master key opens every stored key. It changes nothing in the database. */
    public void check(Connection connection) throws SQLException {
        encryptedKeys(connection).forEach(master::decrypt);
    }

    /** Returns whether the database has anything that only the master key opens. */
    public static boolean isNeeded(Connection connection) throws SQLException {
        return !encryptedKeys(connection).isEmpty();
    }

    private static List<String> encryptedKeys(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet keys = statement.executeQuery("select value from secret")) {
            List<String> encrypted = new ArrayList<>();
            while (keys.next()) {
                String value = keys.getString(1);
                if (value.startsWith(Secrets.ENCRYPTED)) {
                    encrypted.add(value.substring(Secrets.ENCRYPTED.length()));
                }
            }
            return encrypted;
        }
    }
}
