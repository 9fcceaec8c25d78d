package dev.faultline.output.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.balancer.BalancerConfig;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.counter.CounterConfig;
import dev.faultline.protocols.lock.LockRules;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.saga.SagaConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CodeDigestTest {
  @TempDir private Path folder;

  /** Each machine of a sharded campaign may build the user's jar itself. */
  @Test
  void aJarCountsByItsContentsNotByItsTimesOrManifest() throws IOException {
    assertThat(digest("code", 1)).isEqualTo(digest("code", 2)).isNotEqualTo(digest("edoc", 1));
  }

  private String digest(String contents, int build) throws IOException {
    Path jar = folder.resolve("user.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry("META-INF/MANIFEST.MF"));
      zip.write(("Build: " + build + "\n").getBytes(StandardCharsets.UTF_8));
      zip.putNextEntry(
          new ZipEntry("User.class")
              .setLastModifiedTime(FileTime.fromMillis(build * 1_000_000_000_000L)));
      zip.write(contents.getBytes(StandardCharsets.UTF_8));
    }
    return CodeDigest.of("1", Optional.of(jar.toString()), folder.resolve("out"));
  }

  /** Otherwise a sweep would resume with stale results after a change to that family. */
  @ParameterizedTest
  @ValueSource(
      classes = {
        Waits.class,
        RaftConfig.class,
        SagaConfig.class,
        LockRules.class,
        CounterConfig.class,
        BalancerConfig.class
      })
  void coversEveryProtocolFamily(Class<?> member) {
    assertThat(CodeDigest.modules()).contains(CodeDigest.home(member));
  }
}
