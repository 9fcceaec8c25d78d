package dev.faultline.family.services.importer;

import java.util.Set;

/** Recognizes databases and caches by their image, because a manifest does not state a role. */
final class ContainerImageClassifier {

  /** Only databases that usually have one primary; Cassandra, for example, has none. */
  private static final Set<String> DATABASES =
      Set.of(
          "postgres",
          "postgresql",
          "postgis",
          "timescaledb",
          "pgvector",
          "mysql",
          "mysql-server",
          "mariadb",
          "mongo",
          "mongodb");

  private static final Set<String> CACHES = Set.of("redis", "valkey", "memcached", "varnish");

  private ContainerImageClassifier() {}

  static void guessRole(String image, ImportedServiceDraft service) {
    String name = image.substring(image.lastIndexOf('/') + 1).replaceFirst("[:@].*", "");
    if (DATABASES.contains(name)) {
      service.database("the image is " + name);
    } else if (CACHES.contains(name)) {
      // These also serve as stores and queues, and a cache needs the calls that a miss makes.
      service.guess(
          "every "
              + name
              + " pod serves any request; for a read-through cache, add cache: { hitRate: 90% } and the calls of a miss");
    }
  }
}
