package org.bandeng.media;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Tells a command that runs without the application which media files a database refers to. */
public final class MediaFiles {

    /** Their folder in the data directory. */
    public static final String FOLDER = "media";

    private MediaFiles() {}

    /** Returns their paths, relative to the data directory. */
    public static List<String> of(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select file from media where status = 'stored' order by id")) {
            List<String> paths = new ArrayList<>();
            while (rows.next()) {
                paths.add(FOLDER + "/" + rows.getString(1));
            }
            return paths;
        }
    }
}
