<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>spike-spring-boot-starter</artifactId>
  <name>spike-spring-boot-starter</name>
  <description>Imports secrets as Spring Boot properties, and refreshes them when they change</description>
  <properties>
    <!-- Applications use this library on Java 21. -->
    <maven.compiler.release>21</maven.compiler.release>
    <maven.compiler.testRelease>25</maven.compiler.testRelease>
    <spring-boot.version>4.2.1</spring-boot.version>
    <!-- The same jar also supports this version. The tags select the tests that are repeated on it. -->
    <spring-boot-3.version>3.5.16</spring-boot-3.version>
    <spring-boot-3.tests>smoke</spring-boot-3.tests>
    <skipModuleTests>${skipToolTests}</skipModuleTests>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-dependencies</artifactId><version>${spring-boot.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>io.spike</groupId><artifactId>spike-client</artifactId></dependency>
    <!-- Provided, so that a build tool that prefers the newest version does not upgrade the application's Spring Boot. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-autoconfigure</artifactId><scope>provided</scope></dependency>
    <!-- The health types of Spring Boot 3. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-actuator</artifactId>
      <version>${spring-boot-3.version}</version>
      <scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-health</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-context</artifactId><version>5.1.1</version><optional>true</optional></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><optional>true</optional></dependency>
    <!-- Only for the build order: tests run the distribution. -->
    <dependency>
      <groupId>io.spike</groupId>
      <artifactId>spike-dev</artifactId>
      <scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.spike</groupId>
      <artifactId>spike-rotator</artifactId>
      <scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-testkit</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <classpathDependencyExcludes><exclude>org.springframework.boot:spring-boot-actuator</exclude></classpathDependencyExcludes>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>clients</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>spring-boot-3</id>
                <goals><goal>integration-test</goal><goal>verify</goal></goals>
                <configuration>
                  <groups>${spring-boot-3.tests}</groups>
                  <excludedGroups>nightly</excludedGroups>
                  <reportsDirectory>${project.build.directory}/failsafe-reports/spring-boot-3</reportsDirectory>
                  <summaryFile>${project.build.directory}/failsafe-reports/spring-boot-3/failsafe-summary.xml</summaryFile>
                  <systemPropertyVariables><spike.test.spring-boot>${spring-boot-3.version}</spike.test.spring-boot></systemPropertyVariables>
                  <classpathDependencyExcludes>
                    <exclude>org.springframework*:*</exclude>
                    <exclude>com.zaxxer:HikariCP</exclude>
                  </classpathDependencyExcludes>
                  <additionalClasspathDependencies>
                    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId><version>${spring-boot-3.version}</version></dependency>
                    <dependency><groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-context</artifactId><version>4.3.0</version></dependency>
                    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>6.3.3</version></dependency>
                  </additionalClasspathDependencies>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

</project>
