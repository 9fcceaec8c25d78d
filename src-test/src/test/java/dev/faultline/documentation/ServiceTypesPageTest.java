package dev.faultline.documentation;

import dev.faultline.protocols.balancer.RequestsService;
import dev.faultline.protocols.blocks.files.FileResult;
import dev.faultline.protocols.clocks.Timestamps;
import dev.faultline.protocols.coap.ReadingsWorkloadService;
import dev.faultline.protocols.controller.FleetService;
import dev.faultline.protocols.coordination.service.TreeResult;
import dev.faultline.protocols.discovery.EndpointsService;
import dev.faultline.protocols.exclusion.LocksService;
import dev.faultline.protocols.kafka.producer.RecordsWorkloadService;
import dev.faultline.protocols.link.LinkWorkloadService;
import dev.faultline.protocols.mapreduce.client.JobsService;
import dev.faultline.protocols.mqtt.TelemetryWorkloadService;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.services.IngressWorkloadService;
import dev.faultline.scenario.Protocols;
import dev.faultline.service.Service;
import dev.faultline.service.ServiceResultType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Test;

/**
 * Checks {@code docs/reference/service-types.md}; {@code -Dfaultline.docs.update=true} writes it.
 */
class ServiceTypesPageTest {
  private static final String INTRODUCTION =
      """
      # Java types of the built-in services

      <!-- Generated from the services by ServiceTypesPageTest. -->

      A protocol that offers a [service](protocol-api.md#services) gets its workload and checks. Its client receives these operations, and answers with these
      results. `./faultline list services` describes the operations. The artifact `scenarios` brings every type; a smaller dependency needs the artifact that is named.
      An *internal* type may change in any release. The services of [Maelstrom](../systems/maelstrom.md) are only for its nodes.
      """;

  /** The results of the services that have no model, from the declarations of their clients. */
  private static final Map<String, Class<?>> UNDECLARED_RESULTS =
      Map.ofEntries(
          Map.entry("endpoints", EndpointsService.Endpoints.class),
          Map.entry("files", FileResult.class),
          Map.entry("fleet", FleetService.Deployed.class),
          Map.entry("ingress", IngressWorkloadService.Succeeded.class),
          Map.entry("jobs", JobsService.JobOutput.class),
          Map.entry("link", LinkWorkloadService.Delivered.class),
          Map.entry("locks", LocksService.Raised.class),
          Map.entry("orders", OrdersResult.class),
          Map.entry("readings", ReadingsWorkloadService.Created.class),
          Map.entry("records", RecordsWorkloadService.Sent.class),
          Map.entry("requests", RequestsService.Served.class),
          Map.entry("telemetry", TelemetryWorkloadService.Completion.class),
          Map.entry("timestamps", Timestamps.class),
          Map.entry("tree", TreeResult.class));

  @Test
  void thePageIsUpToDate() throws IOException {
    StringBuilder page = new StringBuilder(INTRODUCTION);
    for (Service service : Protocols.installed().services()) {
      if (!service.getClass().getPackageName().contains("maelstrom")) {
        page.append(section(service));
      }
    }
    GeneratedPages.assertContent(
        Page.ROOT.resolve("docs/reference/service-types.md"), page.toString());
  }

  private static String section(Service service) throws IOException {
    Class<?> first = service.kinds().getFirst().type();
    StringBuilder text =
        new StringBuilder(
            "\n## `%s`\n\n%s Package `%s`, artifact `%s`.\n\n| kind | record |\n|---|---|\n"
                .formatted(
                    service.name(), service.about(), first.getPackageName(), artifact(first)));
    service.kinds().forEach(kind -> text.append(row("`" + kind.name() + "`", kind.type(), first)));
    leaves(resultType(service)).forEach(result -> text.append(row("result", result, first)));
    return text.toString();
  }

  private static Class<?> resultType(Service service) {
    return ServiceResultType.of(service)
        .orElseGet(
            () -> Objects.requireNonNull(UNDECLARED_RESULTS.get(service.name()), service.name()));
  }

  private static Stream<Class<?>> leaves(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(ServiceTypesPageTest::leaves)
        : Stream.of(type);
  }

  private static String row(String label, Class<?> type, Class<?> beside) {
    String name = type.getCanonicalName().replace(beside.getPackageName() + ".", "");
    String components =
        type.isRecord()
            ? Stream.of(type.getRecordComponents())
                .map(each -> simple(each.getGenericType().getTypeName()) + " " + each.getName())
                .collect(Collectors.joining(", ", "(", ")"))
            : "";
    return "| %s | `%s%s`%s |\n"
        .formatted(label, name, components, isStable(type) ? "" : ", internal");
  }

  private static String simple(String typeName) {
    return typeName.replaceAll("(\\w+\\.)+", "").replace('$', '.');
  }

  private static boolean isStable(Class<?> type) {
    API api = type.getNestHost().getAnnotation(API.class);
    return type == String.class || (api != null && api.status() == API.Status.STABLE);
  }

  private static String artifact(Class<?> type) throws IOException {
    String source = "src/main/java/" + type.getNestHost().getName().replace('.', '/') + ".java";
    for (Path module : Modules.ofProduct()) {
      if (Files.exists(Page.ROOT.resolve(module).resolve(source))) {
        String pom = Files.readString(Page.ROOT.resolve(module).resolve("pom.xml"));
        return pom.replaceFirst("(?s).*?</parent>.*?<artifactId>(.*?)</artifactId>.*", "$1");
      }
    }
    throw new AssertionError("no module has " + source);
  }
}
