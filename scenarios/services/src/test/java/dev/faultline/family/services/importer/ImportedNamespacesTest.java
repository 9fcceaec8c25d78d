package dev.faultline.family.services.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.Diagnostic;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportedNamespacesTest {

  @Test
  void filesWithTheSameNamesCanBeGivenNamespaces(@TempDir Path folder) throws IOException {
    Path front =
        Files.writeString(
            folder.resolve("front.yaml"),
            Imports.exposed("shop", Imports.variable("SHOP_URL", "http://shop.back:80")));
    Path back =
        Files.writeString(folder.resolve("back.yaml"), Imports.workload("shop", "args: []"));

    assertThat(warnings(front.toString(), back.toString()))
        .anySatisfy(
            warning -> assertThat(warning).contains("shop is left out", "as NAMESPACE=PATH"));
    assertThat(imported("front=" + front, "back=" + back))
        .contains("Deployment front/shop", "Deployment back/shop", "named in SHOP_URL");
  }

  private static String imported(String... sources) throws IOException {
    return ScenarioImporter.scenario(List.of(sources), List.of(), InputStream.nullInputStream())
        .text();
  }

  private static List<String> warnings(String... sources) throws IOException {
    return ScenarioImporter.scenario(List.of(sources), List.of(), InputStream.nullInputStream())
        .warnings()
        .stream()
        .map(Diagnostic::text)
        .toList();
  }
}
