# Makes the manual page brokerscope-gui(1) of what the program says to --help.
s/\\/\\e/g
s/-/\\-/g
s/'/\\(aq/g
s/^\./\\\&./
1i\
.TH BROKERSCOPE-GUI 1 "" "" "Brokerscope"\
.SH NAME\
brokerscope\\-gui \\- graphical interface for the Brokerscope message queue simulator\
.SH DESCRIPTION\
.nf
$a\
.fi\
.SH SEE ALSO\
.BR brokerscope (1)
