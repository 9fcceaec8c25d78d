package dev.faultline.spark;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.config.Configurator;
import org.apache.spark.SparkConf;

/**
 * The configuration of the Spark application.
 *
 * @param timeout how long to wait for the master, or without any executor
 * @param javaOptions the options of the worker JVMs that differ from their defaults
 */
record SparkSettings(SparkConf conf, Duration timeout, List<String> javaOptions) {
  private static final String PREFIX = "spark.faultline.";
  static final String TIMEOUT = PREFIX + "timeout";
  private static final String JAVA_OPTIONS = PREFIX + "javaOptions";
  private static final String DEPLOY_MODE = "spark.submit.deployMode";

  /** Reads what spark-submit was given; throws {@link IllegalArgumentException} for bad values. */
  static SparkSettings read() {
    return of(new SparkConf());
  }

  static SparkSettings of(SparkConf conf) {
    if (conf.get(DEPLOY_MODE, "client").equals("cluster")) {
      throw new IllegalArgumentException(
          "--deploy-mode: expected client, because the driver writes the results and returns the exit code");
    }
    if (!conf.contains("spark.log.level")) {
      silenceSpark(conf);
    }
    for (scala.Tuple2<String, String> setting : conf.getAllWithPrefix(PREFIX)) {
      String key = PREFIX + setting._1();
      if (!key.equals(TIMEOUT) && !key.equals(JAVA_OPTIONS)) {
        throw new IllegalArgumentException(key + ": expected " + TIMEOUT + " or " + JAVA_OPTIONS);
      }
    }
    // Spark's progress bar would count tasks, not seeds.
    conf.set("spark.ui.showConsoleProgress", "false");
    // The driver repeats lost ranges itself, and each attempt by Spark may cost another executor.
    // Spark's exclusion of failing nodes needs several attempts.
    if (!conf.getBoolean("spark.excludeOnFailure.enabled", false)) {
      conf.setIfMissing("spark.task.maxFailures", "1");
    }
    return new SparkSettings(conf, timeout(conf), javaOptions(conf));
  }

  /** Spark logs several lines for each task, which would hide the progress and the failures. */
  private static void silenceSpark(SparkConf conf) {
    // Spark loads its log configuration on first use, which would undo the next line.
    conf.initializeLogIfNecessary(/* isInterpreter= */ false, /* silent= */ true);
    Configurator.setAllLevels("", Level.OFF);
  }

  private static Duration timeout(SparkConf conf) {
    long millis;
    try {
      millis = TimeUnit.SECONDS.toMillis(conf.getTimeAsSeconds(TIMEOUT, "5m"));
    } catch (NumberFormatException e) {
      millis = 0;
    }
    if (millis <= 0) {
      throw new IllegalArgumentException(
          TIMEOUT + ": expected at least 1s, such as 30s or 10m, got '" + conf.get(TIMEOUT) + "'");
    }
    return Duration.ofMillis(millis);
  }

  private static List<String> javaOptions(SparkConf conf) {
    return Pattern.compile("\\s+")
        .splitAsStream(conf.get(JAVA_OPTIONS, ""))
        .filter(option -> !option.isEmpty())
        .toList();
  }
}
