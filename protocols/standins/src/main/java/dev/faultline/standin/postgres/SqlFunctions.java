package dev.faultline.standin.postgres;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** The functions that translated statements call. They are public for H2. */
public final class SqlFunctions {
  static final String CLOCK = "standin.clock";
  static final String SECONDS = "standin.seconds";

  private SqlFunctions() {}

  static void install(H2Session session) throws SQLException {
    String owner = SqlFunctions.class.getName();
    session.execute("create schema standin");
    session.execute("create alias " + CLOCK + " for '" + owner + ".clock'");
    session.execute("create alias " + SECONDS + " deterministic for '" + owner + ".seconds'");
  }

  public static OffsetDateTime clock() {
    return OffsetDateTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MICROS);
  }

  /** Returns the length of an interval without months. */
  public static @Nullable BigDecimal seconds(@Nullable String text) throws SQLException {
    if (text == null) {
      return null;
    }
    return Interval.parse(text)
        .filter(interval -> interval.months().signum() == 0)
        .orElseThrow(() -> new SQLException("cannot parse the interval '" + text + "'", "22007"))
        .seconds();
  }
}
