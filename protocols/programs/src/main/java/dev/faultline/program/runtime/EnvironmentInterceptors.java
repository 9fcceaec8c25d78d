package dev.faultline.program.runtime;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.PerProcessStatic;
import dev.faultline.program.kernel.RealMachineAccess;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.wire.ProcessSpec;
import java.io.File;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The properties, environment and global settings of a process. Nothing is taken from the user's
 * machine.
 */
public final class EnvironmentInterceptors {

  public static final String WORKING_DIRECTORY = "/";

  public static final String USER = "faultline";

  /** The properties that describe the JDK. */
  private static final Pattern INHERITED =
      Pattern.compile(
          "java\\.(home|version.*|vendor.*|class\\.version|(vm|runtime|specification)\\..*|awt\\.headless|net\\.preferIPv4Stack)|os\\.(name|arch)|.*\\.(separator|encoding)|sun\\.(arch|cpu|misc)\\..*");

  private final ProcessSpec spec;

  public EnvironmentInterceptors(SimulatedKernel kernel) {
    this.spec = kernel.spec();
  }

  @PerProcessStatic("java.lang.System.props")
  Properties properties() {
    Properties properties = new Properties();
    RealMachineAccess.call(System::getProperties)
        .forEach((key, value) -> {
          if (INHERITED.matcher(key.toString()).matches()) {
            properties.put(key, value);
          }
        });
    properties.putAll(
        Map.of(
            "user.name",
            USER,
            "user.home",
            WORKING_DIRECTORY,
            "user.dir",
            WORKING_DIRECTORY,
            "user.language",
            "en",
            "user.country",
            "US",
            "user.timezone",
            "UTC",
            "os.version",
            "6.0",
            "java.io.tmpdir",
            "/tmp",
            "java.library.path",
            "",
            "java.class.path",
            String.join(File.pathSeparator, spec.classPath())));
    properties.putAll(spec.properties());
    return properties;
  }

  @InterceptsJdkMethod("java.lang.System.getenv")
  Map<String, String> environment() {
    return spec.environment();
  }

  @InterceptsJdkMethod("java.lang.ProcessEnvironment.environment")
  Map<String, String> environmentOfChild() {
    return new HashMap<>(spec.environment());
  }

  @InterceptsJdkMethod("java.lang.System.getenv")
  @Nullable String variable(String name) {
    return spec.environment().get(name);
  }

  @PerProcessStatic({
    "java.util.Locale.defaultLocale",
    "java.util.Locale.defaultDisplayLocale",
    "java.util.Locale.defaultFormatLocale"
  })
  Locale locale() {
    return Locale.of(System.getProperty("user.language"), System.getProperty("user.country"));
  }

  @PerProcessStatic({
    "java.lang.Thread.defaultUncaughtExceptionHandler",
    "java.net.DatagramSocket.factory",
    "java.net.ServerSocket.factory",
    "java.net.Socket.factory",
    "java.net.URL.factory",
    "java.nio.file.spi.FileSystemProvider.installedProviders",
    "java.nio.file.spi.FileSystemProvider.loadingProviders",
    "java.util.Collections.r",
    "java.util.TimeZone.defaultTimeZone",
    "javax.security.auth.login.Configuration.configuration",
    "sun.management.ManagementFactoryHelper.memoryMBean"
  })
  @Nullable Object unset() {
    return null;
  }

  @PerProcessStatic("java.net.URL.handlers")
  @SuppressWarnings("JdkObsolete") // The type of the field.
  Hashtable<String, Object> urlHandlers() {
    return new Hashtable<>();
  }

  @PerProcessStatic("javax.net.ssl.SSLContext.defaultContext")
  javax.net.ssl.SSLContext defaultTlsContext() throws NoSuchAlgorithmException {
    return javax.net.ssl.SSLContext.getInstance("Default");
  }

  @PerProcessStatic("sun.security.jca.Providers.providerList")
  Object securityProviders() {
    return JdkInternals.securityProviders();
  }

  @PerProcessStatic("java.security.Security.props")
  Object securityProperties() {
    return JdkInternals.securityProperties().clone();
  }
}
