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

  <artifactId>scenarios-cli</artifactId>
  <name>Faultline: scenarios/cli</name>
  <description>The command line.</description>

  <properties>
    <argLine>${faultline.longTestJvm}</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>scenarios-debugger</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>protocols</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>scenarios-services</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>scenarios-kafka</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>histories</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>scenarios-programs</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>scenarios-maelstrom</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.samskivert</groupId>
      <artifactId>jmustache</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <excludes>
          <exclude>dev/faultline/cli/version.properties</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes>
          <include>dev/faultline/cli/version.properties</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>io.github.git-commit-id</groupId>
        <artifactId>git-commit-id-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>revision</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The tests of the JUnit extension run commands too. Never skipped: Maven resolves it even where tests are. -->
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
