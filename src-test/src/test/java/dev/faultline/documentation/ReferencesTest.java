package dev.faultline.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that links resolve, that the documentation is complete, and that overviews stay short. */
class ReferencesTest {
  private static final Pattern LINK = Pattern.compile("\\[[^\\]]*\\]\\(([^)\\s]+)\\)");
  private static final Pattern ARTIFACT = Pattern.compile("<artifactId>([^<]+)</artifactId>");

  /** The pages that define keys, besides the generated ones of protocols. */
  private static final List<String> PAGES_OF_KEYS =
      List.of(
          "reference/scenarios",
          "reference/workloads",
          "reference/schedules",
          "reference/explore",
          "reference/data-files",
          "systems/maelstrom",
          "reference/settings-files",
          "reference/faults",
          "reference/checks",
          "reference/gates",
          "reference/outcomes",
          "reference/connections",
          "reference/swarm",
          "reference/likelihood",
          "systems/kafka",
          "systems/consensus",
          "systems/sagas",
          "systems/mapreduce");

  @Test
  @DisplayName("every relative link leads to a file, and to a heading where it names one")
  void links() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Page page : Page.all()) {
      for (String link : localLinks(page)) {
        if (!leadsSomewhere(page, link)) {
          broken.add(page.name() + ": " + link);
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  @Test
  @DisplayName(
      "docs/README.md links every page of the manual that is not a protocol's or a topic's")
  void index() throws IOException {
    Page index = Page.read(Page.ROOT.resolve("docs/README.md"));
    List<Path> pages =
        Page.all().stream()
            .map(Page::file)
            .filter(
                file -> file.startsWith(Page.ROOT.resolve("docs")) && !file.equals(index.file()))
            .filter(file -> !file.startsWith(ProtocolPage.FOLDER))
            .filter(file -> !file.startsWith(ConceptsPageTest.FOLDER))
            .toList();
    assertThat(pages).isNotEmpty();
    assertThat(localLinks(index).stream().map(link -> target(index, link))).containsAll(pages);
  }

  @ParameterizedTest(name = "{0} has at most {1} lines")
  @CsvSource({
    "README.md, 160",
    "scenarios/cli/src/main/resources/dev/faultline/cli/new/single/Protocol.java.txt, 100",
    "docs/guides/writing-a-protocol.md, 300"
  })
  @DisplayName("the overview pages and the template stay short")
  void length(String name, int limit) throws IOException {
    int lines = Page.read(Page.ROOT.resolve(name)).lines().size();
    assertThat(lines)
        .as("lines of %s; move details to a linked page", name)
        .isLessThanOrEqualTo(limit);
  }

  private static List<String> localLinks(Page page) {
    return page.prose().stream()
        .flatMap(line -> LINK.matcher(line).results())
        .map(link -> link.group(1))
        .filter(link -> !link.startsWith("https://"))
        .toList();
  }

  private static Path target(Page page, String link) {
    String file = link.split("#", 2)[0];
    return file.isEmpty() ? page.file() : page.file().resolveSibling(file).normalize();
  }

  private static boolean leadsSomewhere(Page page, String link) throws IOException {
    String[] parts = link.split("#", 2);
    Path target = target(page, link);
    if (!Files.exists(target)) {
      return false;
    }
    return parts.length == 1 || headings(Page.read(target)).contains(parts[1]);
  }

  /** The anchors of a page's headings, as GitHub makes them. */
  private static Set<String> headings(Page page) {
    Set<String> anchors = new TreeSet<>();
    for (String line : page.prose()) {
      if (line.startsWith("#")) {
        String heading = line.replaceFirst("^#+ *", "").toLowerCase(Locale.ROOT);
        anchors.add(heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'));
      }
    }
    return anchors;
  }

  @Test
  @DisplayName("the manual explains every key of the language")
  void keys() throws IOException {
    JsonNode schema =
        JsonMapper.shared().readTree(Page.ROOT.resolve("scenarios/scenario.schema.json").toFile());
    Set<String> keys = new TreeSet<>();
    collectKeys(schema, keys);
    assertThat(keys).contains("electionTimeout", "oneWay", "messagesPerOperation");
    for (String page : PAGES_OF_KEYS) {
      keys.retainAll(missing(keys, "docs/" + page + ".md"));
    }
    for (Page page : Page.all()) {
      if (page.file().startsWith(ProtocolPage.FOLDER)) {
        String settings = page.text();
        keys.removeIf(nested -> settings.contains("." + nested + "` |"));
        keys.retainAll(missing(keys, page.name()));
      }
    }
    assertThat(keys).isEmpty();
  }

  private static void collectKeys(JsonNode node, Set<String> keys) {
    JsonNode properties = node.get("properties");
    if (properties != null && properties.isObject()) {
      keys.addAll(properties.propertyNames());
    }
    // A key can itself be called "properties", so only the schemas of keys are searched.
    for (JsonNode child : node) {
      if (child.equals(properties)) {
        child.forEach(ofKey -> collectKeys(ofKey, keys));
      } else {
        collectKeys(child, keys);
      }
    }
  }

  @Test
  @DisplayName("there is a reason for every library and plugin of the build")
  void dependencies() throws IOException {
    Set<String> artifacts = new TreeSet<>();
    List<Path> folders = new ArrayList<>(List.of(Path.of(""), Path.of("src-test")));
    folders.addAll(Modules.ofProduct());
    for (Path folder : folders) {
      String pom = Files.readString(Page.ROOT.resolve(folder).resolve("pom.xml"));
      ARTIFACT.matcher(pom).results().forEach(artifact -> artifacts.add(artifact.group(1)));
    }
    artifacts.removeIf(
        name -> name.matches("(faultline|simulator|protocols|scenarios)-.*|testkit"));
    assertThat(artifacts).contains("picocli", "spotless-maven-plugin");
    assertThat(withoutReason(artifacts)).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"reports/page, preact", "release/site, pagefind"})
  @DisplayName("there is a reason for every library of the report page and the site")
  void librariesFromNpm(String folder, String example) throws IOException {
    JsonNode manifest =
        JsonMapper.shared().readTree(Page.ROOT.resolve(folder + "/package.json").toFile());
    Set<String> libraries = new TreeSet<>();
    libraries.addAll(manifest.path("dependencies").propertyNames());
    libraries.addAll(manifest.path("devDependencies").propertyNames());
    assertThat(libraries).contains(example);
    assertThat(withoutReason(libraries)).isEmpty();
  }

  @Test
  @DisplayName("ARCHITECTURE.md names every module")
  void modules() throws IOException {
    Set<String> modules = new TreeSet<>();
    Modules.ofProduct().forEach(module -> modules.add(module.toString().replace('\\', '/')));
    assertThat(modules).contains("reports", "protocols/kit");
    assertThat(missing(modules, "ARCHITECTURE.md")).isEmpty();
  }

  private static List<String> withoutReason(Set<String> libraries) throws IOException {
    return missing(new TreeSet<>(missing(libraries, "ARCHITECTURE.md")), "src-test/README.md");
  }

  /** The names that a page does not have as words in code. */
  private static List<String> missing(Set<String> names, String page) throws IOException {
    String text = Page.read(Page.ROOT.resolve(page)).text();
    return names.stream()
        .filter(name ->
            !text.contains(name)
                || !Pattern.compile("(?<![\\w.-])" + Pattern.quote(name) + "(?![\\w-])")
                    .matcher(text)
                    .find(text.indexOf(name)))
        .toList();
  }
}
