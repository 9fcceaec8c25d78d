package dev.faultline.program.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.GuestTest;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;

@Tag("system")
class EnvironmentTest {

  @GuestTest({"system.config.env={ROLE: '{{host}}'}", "system.config.properties={size: '3'}"})
  void propertiesAndVariablesComeFromTheScenario() {
    assertThat(System.getenv()).isEqualTo(Map.of("ROLE", "n1"));
    assertThat(new ProcessBuilder().environment()).isEqualTo(System.getenv());
    assertThat(Integer.getInteger("size")).isEqualTo(3);
  }

  @GuestTest
  void globalSettingsEndWithTheProcess() {
    assertThat(System.setProperty("left", "behind")).isNull();
    assertThat(Locale.getDefault()).isEqualTo(Locale.US);
    assertThat(TimeZone.getDefault().getID()).isEqualTo("UTC");
    assertThat(Thread.getDefaultUncaughtExceptionHandler()).isNull();
    Locale.setDefault(Locale.GERMANY);
    TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
    Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {});
  }

  @GuestTest
  void eachProcessHasItsOwnManagementBeans() throws Exception {
    ManagementFactory.getPlatformMBeanServer()
        .registerMBean(new javax.management.timer.Timer(), new ObjectName("test:type=Timer"));
    Thread.sleep(3_000);
    assertThat(ManagementFactory.getRuntimeMXBean().getUptime()).isBetween(3_000L, 3_010L);
    assertThat(ManagementFactory.getRuntimeMXBean().getName()).isEqualTo("1@n1");
    assertThat(ManagementFactory.getOperatingSystemMXBean().getAvailableProcessors()).isEqualTo(2);
  }

  @GuestTest("faults=[{at: 1s, clock: {target: n1, jump: 1h}}]")
  void aClockJumpMovesOnlyTheWallClock() throws InterruptedException {
    long wall = System.currentTimeMillis();
    long monotonic = System.nanoTime();
    Thread.sleep(2_000);
    assertThat(Duration.ofMillis(System.currentTimeMillis() - wall).toSeconds()).isEqualTo(3_602);
    assertThat(Duration.ofNanos(System.nanoTime() - monotonic).toSeconds()).isEqualTo(2);
  }
}
