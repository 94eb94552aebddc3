package org.bandeng.ops.embedded;

import io.r2dbc.spi.R2dbcException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;
import org.postgresql.PGConnection;
import org.springframework.core.NestedExceptionUtils;

/** Recognizes PgBouncer and its like. A pooler alone stops no start, because some of its configurations work. */
@Slf4j
public final class ConnectionPooler {

    private static final BilingualText REMEDY = new BilingualText(
            "Point spring.r2dbc.url at PostgreSQL itself, usually port 5432; Bandeng has a pool of its own. If a start then hangs, restart the pooler, whose connections may still hold a lock.",
            "请把 spring.r2dbc.url 改为直连 PostgreSQL（端口通常是 5432），板凳自带连接池。改后如果启动卡住，请重启该代理，它的连接可能还占着锁。");

    private ConnectionPooler() {}

    /** Explains a failure that is typical of a pooler; empty for any other. */
    public static Optional<CannotStartException> explain(Throwable failure) {
        Throwable root = NestedExceptionUtils.getMostSpecificCause(failure);
        String reason = String.valueOf(root.getMessage());
        boolean typical = switch (sqlState(root)) {
            // A prepared statement exists twice or not at all, so the session was swapped.
            case "42P05", "26000" -> true;
            // PgBouncer has one state for all its errors, even for those that pass.
            case "08P01" -> reason.contains("unsupported startup parameter") || reason.contains("pooling mode");
            default -> false;
        };
        BilingualText problem = new BilingualText(
                "PostgreSQL seems to be behind a connection pooler such as PgBouncer, which is not supported: %s.",
                "数据库连接似乎经过了 PgBouncer 之类的连接池代理，板凳不支持这种部署：%s。");
        return typical
                ? Optional.of(CannotStartException.temporary(problem.formatted(reason), REMEDY, failure))
                : Optional.empty();
    }

    /** Warns before a pooler can make the start hang. A pooler greets its client with a made-up process id. */
    static void warnIfPresent(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
            if (row.next()
                    && row.getInt(1) != connection.unwrap(PGConnection.class).getBackendPID()) {
                log.warn(
                        "{}",
                        new BilingualText(
                                        "PostgreSQL seems to be behind a connection pooler such as PgBouncer, so the start or later statements may hang or fail.",
                                        "数据库连接似乎经过了 PgBouncer 之类的连接池代理，启动或运行时可能卡住、出错。")
                                .then(REMEDY));
            }
        }
    }

    private static String sqlState(Throwable failure) {
        if (failure instanceof R2dbcException r2dbc) {
            return String.valueOf(r2dbc.getSqlState());
        }
        return failure instanceof SQLException jdbc ? String.valueOf(jdbc.getSQLState()) : "";
    }
}
