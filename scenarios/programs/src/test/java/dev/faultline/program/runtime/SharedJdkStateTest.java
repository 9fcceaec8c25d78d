package dev.faultline.program.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.program.GuestTest;
import dev.faultline.program.kernel.RealMachineAccess;
import java.beans.Introspector;
import java.io.ObjectInputFilter;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.management.ManagementFactory;
import java.net.DatagramSocket;
import java.net.HttpURLConnection;
import java.net.URLConnection;
import java.rmi.registry.LocateRegistry;
import java.rmi.server.UID;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.prefs.Preferences;
import javax.management.ListenerNotFoundException;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.ObjectName;
import javax.naming.NamingException;
import javax.naming.spi.NamingManager;
import org.junit.jupiter.api.Tag;

/** Processes share the classes of the JDK, but must not see each other through them. */
@Tag("system")
class SharedJdkStateTest {

  enum Mode {
    FAST
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface Setting {
    Mode value();
  }

  public static final class Bean {
    @Setting(Mode.FAST)
    public int getSize() {
      return 0;
    }
  }

  @GuestTest
  void beanPropertiesHaveTheEnumConstantsOfThisProcess() throws Exception {
    var size = Introspector.getBeanInfo(Bean.class, Object.class).getPropertyDescriptors()[0];
    assertThat(size.getReadMethod().getAnnotation(Setting.class).value()).isSameAs(Mode.FAST);
  }

  @GuestTest
  void workThatTheJdkDoesOnceLeavesNoHashCodeInAThread() {
    int shared = RealMachineAccess.call(Thread.currentThread()::hashCode);
    assertThat(Thread.currentThread().hashCode()).isNotEqualTo(shared);
  }

  @GuestTest
  void theDefaultsOfUrlConnectionsAreNew() {
    assertThat(
            List.of(
                HttpURLConnection.getFollowRedirects(), URLConnection.getDefaultUseCaches("http")))
        .containsOnly(true);
    HttpURLConnection.setFollowRedirects(false);
    URLConnection.setDefaultUseCaches("http", false);
  }

  @GuestTest
  void eachProcessMaySetASerialFilter() {
    ObjectInputFilter.Config.setSerialFilter(
        ObjectInputFilter.Config.createFilter("maxdepth=1000"));
  }

  @GuestTest
  @SuppressWarnings("deprecation")
  void eachProcessMaySetAFactoryOfDatagramSockets() throws Exception {
    DatagramSocket.setDatagramSocketImplFactory(() -> null);
  }

  @GuestTest
  void theMemoryBeanKeepsNoListenerOfAnEarlierProcess() throws Exception {
    NotificationListener listener = (notification, handback) -> {};
    NotificationEmitter memory = (NotificationEmitter) ManagementFactory.getMemoryMXBean();
    assertThatThrownBy(() -> memory.removeNotificationListener(listener))
        .isInstanceOf(ListenerNotFoundException.class);
    memory.addNotificationListener(listener, null, null);
    ManagementFactory.getPlatformMBeanServer()
        .addNotificationListener(
            new ObjectName(ManagementFactory.MEMORY_MXBEAN_NAME), listener, null, null);
  }

  @GuestTest
  void eachProcessMaySetANamingFactory() throws Exception {
    NamingManager.setInitialContextFactoryBuilder(environment -> {
      throw new NamingException();
    });
  }

  @GuestTest("system.config.unavailable=[java.rmi, java.util.prefs]")
  void whatCannotBeIsolatedIsNotSimulated() {
    assertThatThrownBy(() -> LocateRegistry.createRegistry(1099))
        .hasMessage("RMI is not simulated");
    assertThatThrownBy(Preferences::userRoot).hasMessage("java.util.prefs is not simulated");
  }

  @GuestTest
  void theKeysOfAWeakMapAreFreedAfterTheirRemoval() {
    Map<Object, String> map = new WeakHashMap<>();
    for (int i = 0; i < 2_500; i++) {
      Object key = new byte[1 << 20];
      map.put(key, "value");
      assertThat(map.remove(key)).isEqualTo("value");
    }
  }

  @GuestTest
  void rmiIdentifiersRepeat() {
    System.out.println(new UID());
  }
}
