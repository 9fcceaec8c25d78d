package dev.faultline.standin.support;

/** The libraries that users add to their tests, with the versions that ours run on. */
public enum Library {
  H2("org.h2.Driver", "com.h2database:h2:2.4.240"),
  JEDIS_MOCK("com.github.fppt.jedismock.RedisServer", "com.github.fppt:jedis-mock:1.1.18"),
  KAFKA("kafka.Kafka", "org.apache.kafka:kafka_2.13:4.4.0");

  private final String className;
  private final String coordinates;

  Library(String className, String coordinates) {
    this.className = className;
    this.coordinates = coordinates;
  }

  /** Throws a {@link ConfigurationError} with the coordinates if the library is missing. */
  public void require() {
    if (Library.class.getResource("/" + className.replace('.', '/') + ".class") == null) {
      throw new ConfigurationError("this stand-in needs " + coordinates + " on the class path");
    }
  }
}
