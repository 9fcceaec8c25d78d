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

  <artifactId>scenarios-spark</artifactId>
  <name>Faultline: scenarios/spark</name>
  <description>Runs campaigns and sweeps on Apache Spark. Builds faultline-spark.jar.</description>

  <properties>
    <!-- Spark also runs on JDK 17, where this module must load to say that Faultline does not. -->
    <maven.compiler.release>17</maven.compiler.release>
    <maven.compiler.testRelease>21</maven.compiler.testRelease>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.faultline</groupId>
      <artifactId>scenarios-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.spark</groupId>
      <artifactId>spark-core_2.13</artifactId>
      <version>${spark.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <configuration>
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
          <!-- The same place for a quick and a full build. -->
          <outputDirectory>${project.basedir}/target</outputDirectory>
        </configuration>
        <executions>
          <execution>
            <id>application</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>faultline-spark</finalName>
              <descriptors>
                <descriptor>src/assembly/application.xml</descriptor>
              </descriptors>
              <archive>
                <manifest>
                  <mainClass>dev.faultline.spark.SparkMain</mainClass>
                </manifest>
              </archive>
            </configuration>
          </execution>
          <execution>
            <id>spark-for-tests</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>spark-${spark.version}</finalName>
              <descriptors>
                <descriptor>src/assembly/spark-home.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <faultline.root>${maven.multiModuleProjectDirectory}</faultline.root>
            <faultline.spark.version>${spark.version}</faultline.spark.version>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <!-- The tests submit the packaged jar. -->
            <id>default-test</id>
            <phase>integration-test</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>tests</id>
            <configuration>
              <!-- Spark's libraries belong to the user's cluster. -->
              <excludedScopes>provided</excludedScopes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
