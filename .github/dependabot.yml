version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      libraries:
        update-types: [minor, patch]
        # Each of these gets its own pull request. The formatter may change every source; pom.xml has the reason for H2.
        exclude-patterns: ["com.palantir.javaformat:*", "com.h2database:*"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly

  - package-ecosystem: pip
    directory: /build/lint
    schedule:
      interval: monthly

  - package-ecosystem: npm
    directory: /build/lint
    schedule:
      interval: monthly
    # These supply the types of the versions that pom.xml bundles.
    ignore:
      - dependency-name: preact
      - dependency-name: htm
