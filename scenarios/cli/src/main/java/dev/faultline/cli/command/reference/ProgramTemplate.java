package dev.faultline.cli.command.reference;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A project that {@code new program} can write.
 *
 * @param resources the folder that has each file as {@code FILE_NAME.txt}
 * @param bugProperty the system property that switches a planted bug on
 */
record ProgramTemplate(
    String resources,
    String scenario,
    String bugProperty,
    List<String> classPath,
    List<String> sources) {

  static final ProgramTemplate STORE =
      new ProgramTemplate(
          "program",
          "scenarios/crashes.yaml",
          "skipFsync=true",
          List.of("classes"),
          List.of(
              "src/main/java/com/example/store/Server.java",
              "src/main/java/com/example/store/Store.java",
              "src/test/java/com/example/store/StoreAdapter.java",
              "src/test/java/com/example/store/StoreTest.java"));

  static final ProgramTemplate SPRING = spring("src/main/resources/db/schema.sql");

  static final ProgramTemplate SPRING_JPA =
      spring(
          "src/main/java/com/example/orders/OrderEntity.java",
          "src/main/java/com/example/orders/OrderRepository.java",
          "src/main/java/com/example/orders/OutboxEntry.java",
          "src/main/java/com/example/orders/OutboxRepository.java",
          "src/main/java/com/example/orders/Product.java",
          "src/main/java/com/example/orders/ProductRepository.java",
          "src/main/resources/db/migration/V1__schema.sql");

  private static ProgramTemplate spring(String... persistence) {
    Stream<String> common =
        Stream.of(
            "src/main/java/com/example/orders/Bug.java",
            "src/main/java/com/example/orders/Order.java",
            "src/main/java/com/example/orders/OrderController.java",
            "src/main/java/com/example/orders/OrderService.java",
            "src/main/java/com/example/orders/OrdersApplication.java",
            "src/main/java/com/example/orders/OutboxRelay.java",
            "src/main/java/com/example/orders/PaymentClient.java",
            "src/main/resources/application.properties",
            "src/test/java/com/example/orders/OrderClient.java",
            "src/test/java/com/example/orders/OrdersAreConsistent.java",
            "src/test/java/com/example/orders/OrdersTest.java");
    return new ProgramTemplate(
        "spring",
        "scenarios/orders.yaml",
        "bug=new-key",
        List.of("target/classes", "target/test-classes", "target/lib/*"),
        Stream.concat(common, Stream.of(persistence)).toList());
  }

  /** Returns the resource of a file. Flyway's first migration is the schema under another name. */
  String resourceOf(Path file) {
    return resources + "/" + file.getFileName().toString().replace("V1__", "") + ".txt";
  }

  List<String> sourcesWithoutTests() {
    return sources.stream().filter(source -> !source.endsWith("Test.java")).toList();
  }

  List<String> files() {
    return Stream.concat(Stream.of("pom.xml", "README.md", scenario), sources.stream()).toList();
  }
}
