<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
  child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.faultline</groupId>
  <artifactId>faultline-parent</artifactId>
  <version>1.1.0</version>
  <packaging>pom</packaging>

  <name>Faultline</name>
  <description>A deterministic simulator for distributed systems.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <!-- Maven Central requires these. The project's owner supplies the properties to release/maven. -->
  <url>${faultline.url}</url>
  <scm child.scm.url.inherit.append.path="false" child.scm.connection.inherit.append.path="false"
    child.scm.developerConnection.inherit.append.path="false">
    <url>${faultline.scm.url}</url>
    <connection>${faultline.scm.connection}</connection>
    <developerConnection>${faultline.scm.connection}</developerConnection>
  </scm>
  <developers>
    <developer>
      <name>${faultline.developer.name}</name>
      <email>${faultline.developer.email}</email>
    </developer>
  </developers>

  <!-- Imports run one way: simulator-core <- protocols, reports <- scenarios <- src-test. -->
  <modules>
    <module>simulator-core</module>
    <module>protocols</module>
    <module>protocols/assertions</module>
    <module>protocols/programs</module>
    <module>protocols/maelstrom</module>
    <module>protocols/standins</module>
    <module>scenarios/histories</module>
    <module>reports</module>
    <module>scenarios</module>
    <module>release/bom</module>
    <module>src-test</module>
    <module>src-test/example</module>
    <module>src-test/user-protocols</module>
    <module>src-test/user-programs</module>
    <module>src-test/guests/microraft</module>
    <module>src-test/guests/kafka-raft</module>
    <module>src-test/guests/zookeeper</module>
    <module>src-test/guests/ratis</module>
    <module>src-test/guests/kafka</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>21</maven.compiler.release>
    <!-- The profiles `quick` and `system` have their own, so that no class skips a gate as up to date. -->
    <faultline.build>target</faultline.build>
    <faultline.werror>true</faultline.werror>
    <faultline.skippedTags>nightly,system</faultline.skippedTags>
    <!-- The commit whose files the build takes to be formatted. -->
    <faultline.formattedAt>NONE</faultline.formattedAt>
    <!-- -Dmaven.javadoc.skip=false builds the Javadoc jars. JavadocTest checks the same comments sooner. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.install.skip>false</maven.install.skip>
    <!-- The profile `system` runs Error Prone and NullAway, which take three times as long as the compiler itself. -->
    <faultline.testChecks>-Xplugin:ErrorProne -XepDisableAllWarnings -Xep:NullAway:OFF</faultline.testChecks>
    <faultline.mainChecks>-Xplugin:ErrorProne -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Spec,picocli.CommandLine.ParentCommand,picocli.CommandLine.Mixin,picocli.CommandLine.ArgGroup -Xep:RequireExplicitNullMarking:ERROR -Xep:StringSplitter:OFF -Xep:MissingSummary:OFF -Xep:InvalidBlockTag:OFF -Xep:InlineMeSuggester:OFF -Xep:ReferenceEquality:OFF</faultline.mainChecks>
    <!-- The parallel collector costs each short JVM about a second of CPU more. -->
    <faultline.testGc>-XX:+UseSerialGC</faultline.testGc>
    <!-- The initial sizes avoid full collections while the heap and the metaspace grow. Only Linux has huge pages. -->
    <faultline.testHeap>${faultline.testGc} -Xms1g -XX:MetaspaceSize=256m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off</faultline.testHeap>
    <!-- Tests are over before the second compiler pays; the core that it would take runs more of them. -->
    <faultline.testJvm>${faultline.testHeap} --enable-native-access=ALL-UNNAMED -XX:ReservedCodeCacheSize=240m -XX:TieredStopAtLevel=1</faultline.testJvm>
    <argLine>${faultline.testJvm}</argLine>
    <!-- The argLine of src-test, whose system tests take minutes. -->
    <faultline.longTestJvm>${faultline.testJvm}</faultline.longTestJvm>
    <!-- What a checkout without .git is. -->
    <git.commit.id.describe>unknown</git.commit.id.describe>

    <!-- Libraries. -->
    <apiguardian.version>1.1.2</apiguardian.version>
    <asm.version>9.10.1</asm.version>
    <batik.version>1.19</batik.version>
    <clojure.version>1.12.5</clojure.version>
    <fastcsv.version>4.1.0</fastcsv.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>3.2.4</jackson.version>
    <jfreechart.version>1.5.6</jfreechart.version>
    <jline.version>3.30.6</jline.version>
    <jmustache.version>1.16</jmustache.version>
    <jspecify.version>1.0.1</jspecify.version>
    <picocli.version>4.7.7</picocli.version>
    <progressbar.version>0.10.2</progressbar.version>
    <spark.version>4.3.0</spark.version>

    <!-- Tests. jqwik stays at 1.9.3: later versions print lines into test output that are no test results. -->
    <antithesis.version>1.4.4</antithesis.version>
    <archunit.version>1.5.0</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <byte-buddy.version>1.18.3</byte-buddy.version>
    <jackson2.version>2.22.3</jackson2.version>
    <jacoco.version>0.8.16</jacoco.version>
    <jmh.version>1.37</jmh.version>
    <microraft.version>0.9</microraft.version>
    <jqwik.version>1.9.3</jqwik.version>
    <junit.version>5.14.4</junit.version>
    <kafka.version>4.4.0</kafka.version>
    <networknt.version>3.0.9</networknt.version>
    <pitest.version>1.30.2</pitest.version>
    <pitest-junit5.version>1.2.3</pitest-junit5.version>

    <!-- Gates. -->
    <errorprone.version>2.50.0</errorprone.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <nullaway.version>0.14.3</nullaway.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>simulator-engine</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>simulator-checkers</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>simulator-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>protocols</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>protocols-kit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>protocols-consensus</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>protocols-transactions</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>protocols-coordination</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>protocols-storage</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>protocols-balancing</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>protocols-services</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>protocols-kafka</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>protocols-jobs</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>protocols-foundations</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>scenarios-language</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>scenarios-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>scenarios-campaigns</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>scenarios-output</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>scenarios-debugger</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>scenarios-services</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>scenarios-kafka</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>scenarios-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>scenarios-junit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>faultline-assertions</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>programs</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>maelstrom</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>faultline-standins</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>histories</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>reports</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.faultline</groupId>
        <artifactId>scenarios</artifactId>
        <version>${project.version}</version>
      </dependency>

      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.apiguardian</groupId>
        <artifactId>apiguardian-api</artifactId>
        <version>${apiguardian.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jfree</groupId>
        <artifactId>jfreechart</artifactId>
        <version>${jfreechart.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.xmlgraphics</groupId>
        <artifactId>batik-svggen</artifactId>
        <version>${batik.version}</version>
        <exclusions>
          <!-- Readers and writers of bitmaps, which charts have none of. -->
          <exclusion>
            <groupId>org.apache.xmlgraphics</groupId>
            <artifactId>xmlgraphics-commons</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.apache.xmlgraphics</groupId>
            <artifactId>batik-shared-resources</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>me.tongfei</groupId>
        <artifactId>progressbar</artifactId>
        <version>${progressbar.version}</version>
        <exclusions>
          <!-- org.jline:jline is the same classes and more. -->
          <exclusion>
            <groupId>org.jline</groupId>
            <artifactId>jline-terminal</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.samskivert</groupId>
        <artifactId>jmustache</artifactId>
        <version>${jmustache.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm-tree</artifactId>
        <version>${asm.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm</artifactId>
        <version>${asm.version}</version>
      </dependency>
      <dependency>
        <groupId>org.clojure</groupId>
        <artifactId>clojure</artifactId>
        <version>${clojure.version}</version>
        <exclusions>
          <exclusion>
            <groupId>org.clojure</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>de.siegmar</groupId>
        <artifactId>fastcsv</artifactId>
        <version>${fastcsv.version}</version>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${networknt.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik-api</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>io.microraft</groupId>
        <artifactId>microraft</artifactId>
        <version>${microraft.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- Every module: annotations for API status and nullness, and the same three test libraries. -->
  <dependencies>
    <dependency>
      <groupId>org.apiguardian</groupId>
      <artifactId>apiguardian-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <directory>${project.basedir}/${faultline.build}</directory>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.4.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <!-- Everything but missing comments: names that speak for themselves need none. -->
            <doclint>all,-missing</doclint>
            <quiet>true</quiet>
            <notimestamp>true</notimestamp>
            <sourceFileIncludes>${faultline.documentedSources}</sourceFileIncludes>
            <additionalJOptions>
              <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
            </additionalJOptions>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-toolchains-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <!-- Writes a POM without parent, properties or test dependencies, with all that Maven Central asks for. -->
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <version>1.7.3</version>
          <configuration>
            <flattenMode>ossrh</flattenMode>
            <outputDirectory>${project.build.directory}</outputDirectory>
          </configuration>
          <executions>
            <execution>
              <id>flatten</id>
              <phase>process-resources</phase>
              <goals>
                <goal>flatten</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>io.github.git-commit-id</groupId>
          <artifactId>git-commit-id-maven-plugin</artifactId>
          <version>9.0.2</version>
          <configuration>
            <failOnNoGitDirectory>false</failOnNoGitDirectory>
            <failOnUnableToExtractRepoInfo>false</failOnUnableToExtractRepoInfo>
            <useNativeGit>true</useNativeGit>
            <includeOnlyProperties>
              <includeOnlyProperty>git.commit.id.describe</includeOnlyProperty>
            </includeOnlyProperties>
            <gitDescribe>
              <skip>false</skip>
              <always>true</always>
              <dirty>-dirty</dirty>
              <tags>false</tags>
            </gitDescribe>
            <injectAllReactorProjects>false</injectAllReactorProjects>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <!-- One warm compiler in Maven's JVM serves all modules, with the options in .mvn/jvm.config.
                 Maven forks only where it needs a newer JDK, and then the -J options apply. -->
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <failOnWarning>${faultline.werror}</failOnWarning>
            <compilerArgs>
              <arg>-J-XX:+UseSerialGC</arg>
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <!-- this-escape: RaftRules and its like are made to be subclassed.
                   classfile, path: about other people's jars. processing: JMH and Error Prone. -->
              <arg>-Xlint:all,-this-escape,-classfile,-path,-processing,-serial</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <includes>
              <include>**/*Test.java</include>
              <include>**/*Tests.java</include>
              <include>**/*Properties.java</include>
            </includes>
            <excludedGroups>${faultline.skippedTags}</excludedGroups>
            <trimStackTrace>false</trimStackTrace>
            <systemPropertyVariables>
              <!-- Libraries under test need not warn of a missing logger. -->
              <slf4j.internal.verbosity>ERROR</slf4j.internal.verbosity>
              <jqwik.database>${project.build.directory}/jqwik-database</jqwik.database>
            </systemPropertyVariables>
            <properties>
              <!-- Classes run concurrently in one JVM: each further fork would load and compile the product again. -->
              <configurationParameters>
                junit.jupiter.execution.parallel.enabled = true
                junit.jupiter.execution.parallel.mode.classes.default = concurrent
                jqwik.reporting.onlyfailures = true
              </configurationParameters>
            </properties>
          </configuration>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.11.0</version>
          <configuration>
            <java>
              <includes>
                <include>src/*/java/**/*.java</include>
              </includes>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
                <style>GOOGLE</style>
              </googleJavaFormat>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <!-- Refuses libraries whose licence does not fit. Their texts are in scenarios/all/src/dist/licences. -->
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <version>2.7.1</version>
          <configuration>
            <failOnMissing>true</failOnMissing>
            <failOnBlacklist>true</failOnBlacklist>
            <excludedGroups>dev\.faultline</excludedGroups>
            <!-- One name for each licence, then what libraries call it. -->
            <licenseMerges>
              <licenseMerge>Apache-2.0|Apache License, Version 2.0|Apache License Version 2.0|The Apache License, Version 2.0|The Apache Software License, Version 2.0|The Apache Software License, version 2.0</licenseMerge>
              <licenseMerge>BSD|BSD-2-Clause|BSD-3-Clause|The BSD License|The (New) BSD License</licenseMerge>
              <licenseMerge>MIT|MIT License|The MIT License</licenseMerge>
              <licenseMerge>CC0|Public Domain, per Creative Commons CC0</licenseMerge>
              <licenseMerge>LGPL|GNU Lesser General Public Licence</licenseMerge>
              <licenseMerge>EPL|Eclipse Public License - v 2.0|Eclipse Public License v2.0</licenseMerge>
              <licenseMerge>EPL-1.0|Eclipse Public License 1.0</licenseMerge>
              <licenseMerge>GPL with Classpath exception|GNU General Public License (GPL), version 2, with the Classpath exception</licenseMerge>
            </licenseMerges>
          </configuration>
          <executions>
            <execution>
              <id>shipped</id>
              <phase>prepare-package</phase>
              <goals>
                <goal>add-third-party</goal>
              </goals>
              <configuration>
                <outputDirectory>${project.build.directory}/licences/shipped</outputDirectory>
                <excludedScopes>test,provided</excludedScopes>
                <includedLicenses>
                  <includedLicense>Apache-2.0</includedLicense>
                  <includedLicense>BSD</includedLicense>
                  <includedLicense>MIT</includedLicense>
                  <includedLicense>CC0</includedLicense>
                  <includedLicense>LGPL</includedLicense>
                  <!-- For clojure, whose jar ships unmodified. -->
                  <includedLicense>EPL-1.0</includedLicense>
                </includedLicenses>
              </configuration>
            </execution>
            <execution>
              <id>tests</id>
              <phase>prepare-package</phase>
              <goals>
                <goal>add-third-party</goal>
              </goals>
              <configuration>
                <outputDirectory>${project.build.directory}/licences/tests</outputDirectory>
                <includedLicenses>
                  <includedLicense>Apache-2.0</includedLicense>
                  <includedLicense>BSD</includedLicense>
                  <includedLicense>MIT</includedLicense>
                  <includedLicense>CC0</includedLicense>
                  <includedLicense>LGPL</includedLicense>
                  <includedLicense>EPL-1.0</includedLicense>
                  <includedLicense>EPL</includedLicense>
                  <includedLicense>GPL with Classpath exception</includedLicense>
                </includedLicenses>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>de.thetaphi</groupId>
          <artifactId>forbiddenapis</artifactId>
          <version>3.11</version>
          <configuration>
            <targetVersion>${maven.compiler.release}</targetVersion>
            <!-- When Maven runs on JDK 17 it cannot see the classes that came with 21. -->
            <failOnMissingClasses>false</failOnMissingClasses>
            <ignoreSignaturesOfMissingClasses>true</ignoreSignaturesOfMissingClasses>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
      </plugin>
      <!-- What an IDE shows to those who depend on us. In `verify`, so that `package` stays quick. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
        <executions>
          <execution>
            <id>sources</id>
            <phase>verify</phase>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <executions>
          <execution>
            <id>javadoc</id>
            <phase>verify</phase>
            <goals>
              <goal>jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- When this build began. The program carries the file along; ./faultline compares the sources with it. -->
            <id>note-start</id>
            <inherited>false</inherited>
            <phase>validate</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <mkdir dir="target" />
                <touch file="target/build-started" verbose="false" />
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The Javadoc shows only the types whose signatures are pinned, so that nobody relies on the others.
                 The export warns of every Maven property, so .mvn/jvm.config silences this plugin's warnings. -->
            <id>list-documented-sources</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${maven.javadoc.skip}</skip>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <loadresource property="faultline.documentedSources">
                  <concat>
                    <fileset dir="${maven.multiModuleProjectDirectory}/src-test/compat" includes="*/api.txt" />
                  </concat>
                  <filterchain>
                    <tokenfilter delimoutput=" ">
                      <containsregex pattern="^(dev[.\w]+)\.(\w+)$" replace="\1/\2 \1/package-info" />
                      <replacestring from="." to="/" />
                    </tokenfilter>
                    <tokenfilter>
                      <replacestring from=" " to=".java," />
                      <replaceregex pattern=",$" replace="" />
                    </tokenfilter>
                  </filterchain>
                </loadresource>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Builds that name a former version get a copy of this one, in place of any older files. A relocation would
                 not do: Gradle does not follow one to another version of the same artifact. -->
            <id>install-as-former-versions</id>
            <phase>install</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${maven.install.skip}</skip>
              <target>
                <property name="installed" location="${settings.localRepository}/dev/faultline/${project.artifactId}" />
                <macrodef name="install-as">
                  <attribute name="version" />
                  <sequential>
                    <delete dir="${installed}/@{version}" quiet="true" />
                    <copy todir="${installed}/@{version}" quiet="true">
                      <fileset dir="${installed}/${project.version}" includes="*.pom,*.jar" erroronmissingdir="false" />
                      <globmapper from="${project.artifactId}-${project.version}*" to="${project.artifactId}-@{version}*" />
                    </copy>
                    <!-- The first version in a POM is its own or its parent's. -->
                    <replaceregexp match="&lt;version>\Q${project.version}\E&lt;" replace="&lt;version>@{version}&lt;" encoding="UTF-8">
                      <fileset dir="${installed}/@{version}" includes="*.pom" erroronmissingdir="false" />
                    </replaceregexp>
                  </sequential>
                </macrodef>
                <install-as version="0.1.0" />
                <install-as version="1.0.0" />
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The published POMs have no parents. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-deploy-plugin</artifactId>
        <inherited>false</inherited>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Deprecated types that a release promised. They are in the same jar, but apart from the code in use. -->
    <profile>
      <id>compat-sources</id>
      <activation>
        <file>
          <exists>${basedir}/src/compat/java</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <!-- The compiler plugin could add the folder for itself, but not for the source jar and the Javadoc. -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <version>3.6.0</version>
            <executions>
              <execution>
                <id>compat-sources</id>
                <goals>
                  <goal>add-source</goal>
                </goals>
                <configuration>
                  <sources>
                    <source>src/compat/java</source>
                  </sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- mvn test -Dtest=…: a test that is asked for by name runs even if it is tagged `system`. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <faultline.skippedTags>nightly</faultline.skippedTags>
      </properties>
    </profile>

    <!-- mvn verify -Dsystem: all gates, and both tiers in one JVM after the module is packaged. -->
    <profile>
      <id>system</id>
      <activation>
        <property>
          <name>system</name>
        </property>
      </activation>
      <properties>
        <faultline.build>target/system</faultline.build>
        <faultline.testGc>-XX:+UseParallelGC</faultline.testGc>
        <faultline.skippedTags>nightly</faultline.skippedTags>
        <!-- Long enough for the second compiler to pay; with the options of short campaigns (launch.sh) it is done sooner.
             Tests read stack traces, which it would otherwise drop from frequent exceptions. -->
        <faultline.longTestJvm>${faultline.testHeap} -XX:InlineSmallCode=500 -XX:FreqInlineSize=60 -XX:MaxInlineLevel=6 -XX:PerMethodTrapLimit=0 -XX:PerBytecodeTrapLimit=0 -XX:-OmitStackTraceInFastThrow</faultline.longTestJvm>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>integration-test</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- mvn -Dquick …: the fast inner loop, into target/quick. The gates are off. -->
    <profile>
      <id>quick</id>
      <activation>
        <property>
          <name>quick</name>
        </property>
      </activation>
      <properties>
        <faultline.build>target/quick</faultline.build>
        <faultline.werror>false</faultline.werror>
        <!-- For -Dquick -Dsystem: a javac option that does nothing. -->
        <faultline.mainChecks>-XDnoChecks</faultline.mainChecks>
        <faultline.testChecks>-XDnoChecks</faultline.testChecks>
        <forbiddenapis.skip>true</forbiddenapis.skip>
        <license.skipAddThirdParty>true</license.skipAddThirdParty>
        <maven.javadoc.skip>true</maven.javadoc.skip>
        <spotless.skip>true</spotless.skip>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <showWarnings>false</showWarnings>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>

    <!-- mvn -Dquick -Djavadoc: one Javadoc for the whole product, in target/apidocs.
         It must follow `quick`, because modules that skip their Javadoc are left out. -->
    <profile>
      <id>javadoc</id>
      <activation>
        <property>
          <name>javadoc</name>
        </property>
      </activation>
      <properties>
        <maven.javadoc.skip>false</maven.javadoc.skip>
      </properties>
      <build>
        <defaultGoal>validate javadoc:aggregate</defaultGoal>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <!-- Only here: in a module it would need the jars of the others. -->
                <id>list-documented-sources</id>
                <inherited>false</inherited>
                <phase>validate</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <id>default-cli</id>
                <configuration>
                  <skippedModules>mirror,microraft-guest,kafka-raft-guest,zookeeper-guest,ratis-guest,kafka-guest</skippedModules>
                  <!-- The "Use" pages would link to internal types, which have no page. -->
                  <use>false</use>
                  <overview>${maven.multiModuleProjectDirectory}/src-test/config/javadoc-overview.html</overview>
                  <outputDirectory>${maven.multiModuleProjectDirectory}/target</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- What Maven Central requires, for release/maven. It must follow `quick`, which skips the Javadoc. -->
    <profile>
      <id>release</id>
      <properties>
        <maven.javadoc.skip>false</maven.javadoc.skip>
        <!-- Also for the artifacts that only have dependencies. -->
        <maven.source.forceCreation>true</maven.source.forceCreation>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <version>3.6.3</version>
            <inherited>false</inherited>
            <executions>
              <execution>
                <id>the owner's addresses, see release/README.md</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireProperty>
                      <property>faultline.url</property>
                      <regex>https?://.+</regex>
                    </requireProperty>
                    <requireProperty>
                      <property>faultline.scm.url</property>
                      <regex>https?://.+</regex>
                    </requireProperty>
                    <requireProperty>
                      <property>faultline.scm.connection</property>
                      <regex>scm:.+</regex>
                    </requireProperty>
                    <requireProperty>
                      <property>faultline.developer.name</property>
                      <regex>.+</regex>
                    </requireProperty>
                    <requireProperty>
                      <property>faultline.developer.email</property>
                      <regex>.+@.+</regex>
                    </requireProperty>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <!-- Every jar needs a Javadoc jar, and the Javadoc plugin makes none of an empty folder. -->
                <id>javadoc-readme</id>
                <phase>package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <echo file="${project.build.directory}/reports/apidocs/README.md"
                      message="Only Faultline's stable types have Javadoc pages. The sources jar has all comments.${line.separator}" />
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <executions>
              <execution>
                <id>sign</id>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- mvn -Dnightly …: the tests that take too long for every change, and only those. -->
    <profile>
      <id>nightly</id>
      <activation>
        <property>
          <name>nightly</name>
        </property>
      </activation>
      <modules>
        <module>src-test/guests/findings</module>
      </modules>
      <properties>
        <groups>nightly</groups>
        <faultline.skippedTags />
        <faultline.testJvm>-XX:+UseSerialGC</faultline.testJvm>
      </properties>
    </profile>

    <!-- mvn -Preal-kafka …: the part of `src-test/benchmark reality` that needs Kafka's broker. -->
    <profile>
      <id>real-kafka</id>
      <modules>
        <module>src-test/real-kafka</module>
      </modules>
    </profile>

    <!-- mvn -Dquick -Dmutate=…: mutation tests and coverage, as src-test/mutation/README.md describes. -->
    <profile>
      <id>mutation</id>
      <activation>
        <property>
          <name>mutate</name>
        </property>
      </activation>
      <modules>
        <module>src-test/mutation</module>
      </modules>
    </profile>

    <!-- Only in modules with tests, because the plugins for PIT cannot depend on themselves. -->
    <profile>
      <id>mutation-of-module</id>
      <activation>
        <property>
          <name>mutate</name>
        </property>
        <file>
          <exists>${basedir}/src/test/java</exists>
        </file>
      </activation>
      <properties>
        <mutate.every>1</mutate.every>
        <mutate.seed>1</mutate.seed>
        <mutate.seconds>10</mutate.seconds>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest.version}</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit5.version}</version>
              </dependency>
              <dependency>
                <groupId>dev.faultline</groupId>
                <artifactId>faultline-mutation</artifactId>
                <version>${project.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <pluginConfiguration>
                <mutate>${mutate}</mutate>
                <every>${mutate.every}</every>
                <seed>${mutate.seed}</seed>
                <seconds>${mutate.seconds}</seconds>
                <artifact>${project.artifactId}</artifact>
                <report>${maven.multiModuleProjectDirectory}/target/mutants.txt</report>
              </pluginConfiguration>
              <outputFormats>BY_AREA,HTML</outputFormats>
              <failWhenNoMutations>false</failWhenNoMutations>
              <excludedMethods>toString,hashCode</excludedMethods>
              <targetTests>dev.faultline.*Test,dev.faultline.*Properties</targetTests>
              <!-- These compare with fingerprints or golden files, which notice any change and explain none. -->
              <excludedTestClasses>dev.faultline.compat.*,*.BadScenariosTest,*.CommittedSchemaTest,*.CrowdedUplinkTest,*.KeyedRandomSourceTest,*.StructuralHashTest</excludedTestClasses>
              <parseSurefireConfig>false</parseSurefireConfig>
              <excludedGroups>${faultline.skippedTags}</excludedGroups>
              <parseSurefireArgLine>false</parseSurefireArgLine>
              <argLine>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx2g -Djqwik.reporting.onlyfailures=true -Djqwik.database=${project.build.directory}/jqwik-database -Djqwik.shrinking.default=OFF</argLine>
              <!-- The first test in a new JVM takes longer than it did among the others, and a timeout counts as caught. -->
              <timeoutConstant>4000</timeoutConstant>
              <timeoutFactor>2</timeoutFactor>
              <verbosity>NO_SPINNER</verbosity>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>${jacoco.version}</version>
            <executions>
              <execution>
                <id>agent</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <includes>
                    <include>dev.faultline.*</include>
                  </includes>
                </configuration>
              </execution>
              <execution>
                <id>report</id>
                <phase>test</phase>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Error Prone and NullAway, inside javac. -->
    <profile>
      <id>error-prone</id>
      <activation>
        <property>
          <name>system</name>
        </property>
      </activation>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <annotationProcessorPaths>
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${errorprone.version}</version>
                  </path>
                  <path>
                    <groupId>com.uber.nullaway</groupId>
                    <artifactId>nullaway</artifactId>
                    <version>${nullaway.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
              <executions>
                <execution>
                  <id>default-compile</id>
                  <configuration>
                    <compilerArgs combine.children="append">
                      <arg>-XDcompilePolicy=simple</arg>
                      <arg>--should-stop=ifError=FLOW</arg>
                      <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                      <arg>${faultline.mainChecks}</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                      <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                      <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
                <execution>
                  <!-- Tests: Error Prone's errors only; nullness is the business of the code under test. -->
                  <id>default-testCompile</id>
                  <configuration>
                    <compilerArgs combine.children="append">
                      <arg>-XDcompilePolicy=simple</arg>
                      <arg>--should-stop=ifError=FLOW</arg>
                      <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                      <arg>${faultline.testChecks}</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                      <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                      <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                      <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>

    <!-- Only where Maven's own JDK is too old, because a parallel build warns of this plugin in every module. -->
    <profile>
      <id>newer-jdk</id>
      <activation>
        <jdk>(,21)</jdk>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-toolchains-plugin</artifactId>
            <executions>
              <execution>
                <!-- The id is what a person reads when none is found. -->
                <id>Faultline needs a JDK 21 or newer</id>
                <goals>
                  <goal>select-jdk-toolchain</goal>
                </goals>
                <configuration>
                  <version>[21,)</version>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Formatting all files takes longer than compiling them, so only -Dsystem checks the committed ones. -->
    <profile>
      <id>format-changed-files</id>
      <activation>
        <property>
          <name>!system</name>
        </property>
        <file>
          <exists>${maven.multiModuleProjectDirectory}/.git/HEAD</exists>
        </file>
      </activation>
      <properties>
        <faultline.formattedAt>HEAD</faultline.formattedAt>
      </properties>
    </profile>

    <!-- Spotless formats inside Maven's own JVM, and on JDK 17 it cannot parse Java 21. -->
    <profile>
      <id>format</id>
      <activation>
        <jdk>[21,)</jdk>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>format</id>
                <phase>process-sources</phase>
                <goals>
                  <goal>check</goal>
                </goals>
                <configuration>
                  <ratchetFrom>${faultline.formattedAt}</ratchetFrom>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
