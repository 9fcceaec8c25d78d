package dev.faultline.family.services.importer;

import static dev.faultline.family.services.importer.Imports.deployment;
import static dev.faultline.family.services.importer.Imports.object;
import static dev.faultline.family.services.importer.Imports.service;
import static dev.faultline.family.services.importer.Imports.span;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/**
 * What is imported and what is left out add up to the input. The generators count what they write,
 * and the checks read only the text of the scenario.
 */
class AccountingProperties {

  private static final List<String> IMAGES =
      List.of(
          "app:1", "app:1", "app:1", "postgres:16", "otel/opentelemetry-collector:1", "locust:2");
  private static final List<String> OTHER_KINDS =
      List.of(
          "Secret",
          "ConfigMap",
          "Role",
          "CronJob",
          "DaemonSet",
          "Widget",
          "Ingress",
          "PrometheusRule");

  @Property(tries = 60, seed = "1", shrinking = ShrinkingMode.OFF)
  void everyObjectAndAddressIsImportedOrNamed(@ForAll long seed) {
    Random random = new Random(seed);
    int workloads = 1 + random.nextInt(6);
    List<String> documents = new ArrayList<>();
    List<String> variables = new ArrayList<>();
    for (int index = 0; index < workloads; index++) {
      List<String> env = new ArrayList<>();
      for (int count = random.nextInt(4); count > 0; count--) {
        String name = pick(random, "", "", "OTEL_") + "V" + variables.size() + "_URL";
        variables.add(name);
        env.add("{ name: " + name + ", value: '" + address(random, workloads) + "' }");
      }
      String image = index == 0 ? IMAGES.getFirst() : IMAGES.get(random.nextInt(IMAGES.size()));
      documents.add(
          deployment("w" + index, "app: w" + index, "image: '" + image + "', env: " + env));
      for (int count = random.nextInt(4); count > 0; count--) {
        documents.add(
            companion(random, "o" + documents.size(), "w" + random.nextInt(workloads + 1)));
      }
      String type = pick(random, "ClusterIP", "ClusterIP", "LoadBalancer");
      documents.add(service("w" + index, "type: " + type + ", selector: { app: w" + index + " }"));
    }
    Collections.shuffle(documents, random);

    String text = Imports.manifests(documents.toArray(String[]::new)).text();

    long objectsLeftOut = count(text, "(?m)^(# left out: |    - ')[A-Z]\\w+ \\w+(:|' #) \\w");
    assertTotals(text, "objects?", documents.size(), objectsLeftOut);
    for (String document : documents) {
      Matcher object =
          Pattern.compile("kind: (\\w+), metadata: \\{ name: (\\w+)").matcher(document);
      assertThat(object.find()).isTrue();
      String name = object.group(1) + " " + object.group(2);
      boolean isNamed =
          text.contains("# left out: " + name + ":") || text.contains("- '" + name + "' #");
      assertThat(isNamed || showsEffect(text, object.group(1), object.group(2)))
          .as(document + text)
          .isTrue();
    }
    List<String> imported =
        variables.stream().filter(name -> !text.contains("1 address in " + name + " of ")).toList();
    assertTotals(text, "address(?:es)?", variables.size(), variables.size() - imported.size());
    for (String name : imported) {
      String callee =
          first(String.join("", documents), "name: " + name + ", value: '\\w+://(\\w+)");
      assertThat(text)
          .as(name)
          .containsPattern(
              "(?m)^ +(- (?i:" + callee + ") # guess: named in|(?i:" + callee + ")/default:)");
    }
  }

  private static String address(Random random, int workloads) {
    String host = "w" + random.nextInt(workloads + 1);
    return pick(
        random,
        "http://" + host,
        "http://" + host + ":80/path",
        "grpc://W" + host.substring(1) + ".shop.svc.cluster.local",
        "https://example.com",
        "http://${HOST}:80",
        "http://under_score",
        "http://localhost:1",
        "10.0.0.1:80");
  }

  /** Returns an object that may refer to a workload, which may be missing. */
  private static String companion(Random random, String name, String workload) {
    return switch (random.nextInt(6)) {
      case 2 ->
          object(
              "VirtualService",
              name,
              "hosts: ["
                  + workload
                  + "], http: [{ timeout: 1s, route: [{ destination: { host: "
                  + workload
                  + " } }] }]");
      case 3 -> object("DestinationRule", name, "host: " + workload);
      case 0 ->
          object(
              "PodDisruptionBudget",
              name,
              "minAvailable: "
                  + name.substring(1)
                  + "%, selector: { matchLabels: { app: "
                  + workload
                  + " } }");
      case 1 ->
          object(
              "HorizontalPodAutoscaler",
              name,
              "maxReplicas: 3, scaleTargetRef: { kind: Deployment, name: " + workload + " }");
      default -> object(OTHER_KINDS.get(random.nextInt(OTHER_KINDS.size())), name, "");
    };
  }

  private static boolean showsEffect(String text, String kind, String name) {
    return switch (kind) {
      case "Deployment", "Service" -> text.contains("\n      " + name + ":\n");
      case "PodDisruptionBudget" -> text.contains("minAvailable: " + name.substring(1) + "%");
      default -> Pattern.compile("# from .*" + kind + " " + name + "\\b").matcher(text).find();
    };
  }

  @Property(tries = 80, seed = "1", shrinking = ShrinkingMode.OFF)
  void everySpanIsImportedOrNamed(@ForAll long seed) {
    Random random = new Random(seed);
    StringBuilder json = new StringBuilder(span(1, 0, "SERVER", "s1", "get", 0, 100, ""));
    List<String> services = new ArrayList<>(List.of("s1", "s1"));
    List<String> servers = new ArrayList<>(List.of("s1"));
    int spans = 1;
    for (int id = 2, last = 2 + random.nextInt(25); id <= last; id++) {
      int parent = random.nextInt(id);
      String kind = pick(random, "SERVER", "SERVER", "CLIENT", "CLIENT", "CLIENT", "", "CONSUMER");
      boolean isServer = kind.equals("SERVER") || kind.equals("CONSUMER");
      // Some servers belong to an earlier service, which makes calls recursive.
      String service =
          !isServer
              ? services.get(parent)
              : random.nextInt(5) == 0 ? services.get(random.nextInt(id)) : "s" + id;
      services.add(service);
      if (isServer) {
        servers.add(service);
      }
      int from = random.nextInt(50);
      String span =
          span(
              id,
              random.nextInt(15) == 0 ? 999 : parent,
              kind,
              service,
              "get",
              from,
              from + random.nextInt(50),
              tags(random));
      // A tracer may flush a span before it ends, and report later tags in records of their own.
      if (random.nextInt(8) == 0) {
        span = span.replaceFirst(",'duration':[0-9]+", "");
      }
      int copies = random.nextInt(15) == 0 ? 2 : 1;
      int lateParts = random.nextInt(4) == 0 ? 1 + random.nextInt(2) : 0;
      json.append(span.repeat(copies));
      json.append(("{'traceId':'a','id':'" + id + "','tags':{'late':'1'}}\n").repeat(lateParts));
      spans += copies + lateParts;
    }

    String text = Imports.traces(json.toString()).text();

    long leftOut =
        Pattern.compile("(?m)^# left out: ([0-9]+) spans? of \\w+, first at \\S+: \\w")
            .matcher(text)
            .results()
            .mapToLong(line -> Long.parseLong(line.group(1)))
            .sum();
    assertTotals(text, "spans?", spans, leftOut);
    for (String service : servers) {
      assertThat(text)
          .as(json::toString)
          .containsPattern("\n      " + service + ":\n|spans? of " + service + ",");
    }
  }

  private static String tags(Random random) {
    return random.nextBoolean()
        ? ""
        : pick(
            random,
            "'error':''",
            "'peer.service':'pay'",
            "'db.system':'mysql'",
            "'db.system':'sqlite'",
            "'rpc.grpc.status_code':'1'",
            "'http.user_agent':'kube-probe/1.30'",
            "'http.url':'http://collector:4318/v1/traces'");
  }

  private static void assertTotals(String text, String noun, long all, long leftOut) {
    if (all > 0) {
      assertThat(text)
          .containsPattern(
              "# input: "
                  + all
                  + " "
                  + noun
                  + ": "
                  + (all - leftOut)
                  + " imported, "
                  + leftOut
                  + " left out\n");
    }
  }

  private static long count(String text, String pattern) {
    return Pattern.compile(pattern).matcher(text).results().count();
  }

  private static String first(String text, String pattern) {
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  private static String pick(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
