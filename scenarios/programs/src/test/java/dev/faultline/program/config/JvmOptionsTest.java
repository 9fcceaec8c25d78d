package dev.faultline.program.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.program.ProgramRun;
import dev.faultline.program.wire.MemoryLimits;
import java.nio.Buffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JvmOptionsTest {

  static final class Reporter {
    public static void main(String[] arguments) throws Exception {
      System.out.println(Buffer.class.getDeclaredField("address").trySetAccessible());
      System.out.println(Reporter.class.desiredAssertionStatus());
      System.out.println(System.getProperty("name"));
      Thread.sleep(Long.MAX_VALUE);
    }
  }

  @Test
  @Tag("system")
  void optionsApplyOnlyToTheRunsThatStateThem() {
    String options = "[--add-opens=java.base/java.nio=ALL-UNNAMED, -ea, '-Dname={{host}}']";

    assertThat(ProgramRun.once(Reporter.class, "system.config.jvmOptions=" + options).log())
        .containsExactly("n1 true", "n1 true", "n1 n1");
    assertThat(ProgramRun.once(Reporter.class).log())
        .containsExactly("n1 true", "n1 false", "n1 null");
  }

  @Test
  void optionsAreWrittenAsOnACommandLine() {
    String opens = "java.base/java.io=ALL-UNNAMED";
    JvmOptions options =
        JvmOptions.parse(
            List.of("--add-opens", opens, "--add-opens " + opens, "-Da=b=c", "-Dd", "-Xmx4G"));
    assertThat(options.worker())
        .containsExactly("--add-opens=" + opens, "--add-opens=" + opens, "-Xmx4G");
    assertThat(options.properties()).isEqualTo(Map.of("a", "b=c", "d", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -javaagent:a.jar | must not load agents
          -agentlib:jdwp | must not load agents
          -XX:OnOutOfMemoryError=true | must not run commands
          -Xlog:gc:file=gc.log | files of this machine
          -XX:+HeapDumpOnOutOfMemoryError | files of this machine
          -XX:VMOptionsFile=more | files of this machine
          @more | files of this machine
          --patch-module=java.base=a | fixed set
          -XX:ActiveProcessorCount=8 | the same on every machine
          -XX:+UseG1GC | no effect
          -Xmx512m | from 2g
          -Xss99999999999999999999g | from 1m to 1g
          -ea:java.util... | the JDK's assertions
          -enableassertions:sun.nio.ch.Net | the JDK's assertions
          -ea:java... | the JDK's assertions
          -Da=b -ea | one option in each item
          -Da=b -Dc=d | one option in each item
          -ea -Xlog:gc | expected one option
          --add-opens | expected one option
          --add-opens=java.base/java.io=ALL-UNNAMED -ea | expected MODULE/PACKAGE
          --add-opens=java.bsae/java.io=ALL-UNNAMED | no module 'java.bsae'
          --add-opens=java.base/java.oi=ALL-UNNAMED | no package 'java.oi'
          """)
  void otherOptionsAreRefusedWithTheReason(String option, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JvmOptions.parse(List.of("-ea", option)))
        .withMessageStartingWith("jvmOptions[1]: ")
        .withMessageContaining(reason);
  }

  @Test
  void packagesOutsideTheJdkAndValuesWithSpacesAreAccepted() {
    List<String> assertions = List.of("-ea:javax.money...", "-ea:com...", "-da:java.util...");
    assertThat(JvmOptions.parse(assertions).worker()).isEqualTo(assertions);
    assertThat(JvmOptions.parse(List.of("-Dformat=%d - %m -each")).properties())
        .containsEntry("format", "%d - %m -each");
  }

  @Test
  void aProcessSeesHalfOfTheWorkersMemory() {
    assertThat(JvmOptions.parse(List.of()).memory())
        .isEqualTo(new MemoryLimits(1L << 30, 1L << 30));
    assertThat(JvmOptions.parse(List.of("-Xmx2g", "-Xmx8g")).memory())
        .isEqualTo(new MemoryLimits(4L << 30, 4L << 30));
    assertThat(JvmOptions.parse(List.of("-XX:MaxDirectMemorySize=4096m")).memory())
        .isEqualTo(new MemoryLimits(1L << 30, 2L << 30));
  }
}
