"""Small custom systems that ran on earlier releases, and the results that those releases computed."""
