<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.faultline</groupId>
    <artifactId>scenarios-parent</artifactId>
    <version>2.0.0</version>
  </parent>

  <artifactId>scenarios</artifactId>
  <name>Faultline: scenarios/all</name>
  <description>All of Faultline as one dependency and as a Java agent. Builds the distribution.</description>

  <dependencies>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>scenarios-junit</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <!-- For StandaloneMain. The distribution has the library as a folder instead. -->
        <directory>../library</directory>
        <targetPath>dev/faultline/library</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <!-- For tests: java -javaagent:scenarios.jar notices calls to real clocks and threads. -->
              <Premain-Class>dev.faultline.outside.Agent</Premain-Class>
            </manifestEntries>
          </archive>
        </configuration>
        <executions>
          <execution>
            <!-- What the launchers start: it names the jars beside it. The jar that other projects depend on
                 does not, because compilers warn of jars that are named and not there. -->
            <id>cli</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>cli</classifier>
              <excludes>
                <exclude>dev/**</exclude>
              </excludes>
              <!-- Otherwise an incremental build keeps the old class path when another module gains a dependency. -->
              <forceCreation>true</forceCreation>
              <archive>
                <manifest>
                  <mainClass>dev.faultline.cli.Main</mainClass>
                  <addClasspath>true</addClasspath>
                  <classpathLayoutType>custom</classpathLayoutType>
                  <customClasspathLayout>$${artifact.artifactId}-$${artifact.baseVersion}.$${artifact.extension}</customClasspathLayout>
                </manifest>
              </archive>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- The assembly keeps the jars of earlier versions, which `javac -cp 'lib/*'` might read first. -->
            <id>remove-old-jars</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${assembly.skipAssembly}</skip>
              <target>
                <delete quiet="true">
                  <fileset dir="../target/dist/faultline/lib" includes="*.jar" />
                </delete>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <configuration>
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
          <!-- Off: a class cache knows a jar by its time and size, so each build has its own time. -->
          <outputTimestamp>x</outputTimestamp>
          <!-- The same place for a quick and a full build: ./faultline runs what was built last. -->
          <outputDirectory>${project.basedir}/../target/dist</outputDirectory>
        </configuration>
        <executions>
          <execution>
            <id>folder</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>faultline</finalName>
              <descriptors>
                <descriptor>src/assembly/folder.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>faultline-${project.version}</finalName>
              <descriptors>
                <descriptor>src/assembly/archive.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
